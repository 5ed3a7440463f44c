# The component `program`: drawproof, its man page, and completions for bash and zsh. CPack makes a .deb of it:
#
#   cmake --install build/release --prefix ~/.local
#   cpack --config build/release/CPackConfig.cmake -B build/release
set(manual ${PROJECT_BINARY_DIR}/manual)
file(MAKE_DIRECTORY ${manual})
add_custom_command(TARGET drawproof POST_BUILD WORKING_DIRECTORY ${manual} VERBATIM
  COMMAND sh -c [["$0" manual man >drawproof.1 && "$0" manual bash >drawproof && "$0" manual zsh >_drawproof]]
          $<TARGET_FILE:drawproof>)

install(TARGETS drawproof COMPONENT program)
install(FILES ${manual}/drawproof.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT program)
install(FILES ${manual}/drawproof DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT program)
# Debian's zsh looks into another folder below /usr than below /usr/local.
install(CODE [[
  set(zsh_folder site-functions)
  if(CMAKE_INSTALL_PREFIX STREQUAL "/usr")
    set(zsh_folder vendor-completions)
  endif()]] COMPONENT program)
install(FILES ${manual}/_drawproof DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/\${zsh_folder}" COMPONENT program)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright COMPONENT program)
install(FILES ${PROJECT_SOURCE_DIR}/CHANGELOG.md DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT program)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/traces/examples DESTINATION ${CMAKE_INSTALL_DOCDIR}
  USE_SOURCE_PERMISSIONS COMPONENT program)

set(CPACK_GENERATOR DEB)
set(CPACK_COMPONENTS_ALL program)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_PACKAGE_CONTACT "The drawproof developers")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "deterministic simulation testing of services")
set(CPACK_DEBIAN_PROGRAM_DESCRIPTION "drawproof runs the services of a Compose file on a simulated network, clock
and disk, injects faults, and shrinks and explains each failure. It also
stands in for a payment provider.")
if(DRAWPROOF_LOTTERY)
  string(APPEND CPACK_DEBIAN_PROGRAM_DESCRIPTION "
It includes an online lottery, which it simulates or serves for real.")
endif()
set(CPACK_DEBIAN_PROGRAM_PACKAGE_NAME drawproof)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "ca-certificates, libedit2")
include(CPack)
