# These run inside guests, most of them without a C library. So they take none of the options of the project or of
# whoever builds it, such as sanitizers and coverage.
set(CMAKE_CXX_FLAGS "")
set(CMAKE_EXE_LINKER_FLAGS "")
set(CMAKE_MODULE_LINKER_FLAGS "")

add_executable(drawproof_guests_stub stub.cc)
add_library(drawproof_guests_vdso MODULE vdso.cc)
add_library(drawproof_guests_preload MODULE preload.cc)
add_library(drawproof_guests_voidstar MODULE voidstar.cc)
foreach(image stub vdso preload voidstar)
  set_target_properties(drawproof_guests_${image} PROPERTIES UNITY_BUILD OFF LINK_OPTIONS "-fno-sanitize=all;-fuse-ld=bfd"
    COMPILE_OPTIONS "-Wall;-Wextra;-O2;-g0;-fPIC;-fno-exceptions;-fno-stack-protector;-fno-sanitize=all;-fno-lto")
endforeach()

set(vdso_script ${CMAKE_CURRENT_SOURCE_DIR}/vdso.ld)
target_link_options(drawproof_guests_stub PRIVATE -nostdlib -static -Wl,-Ttext-segment=0x700000000000,-z,noexecstack)
target_link_options(drawproof_guests_vdso PRIVATE -nostdlib
  -Wl,-T,${vdso_script},-soname=linux-vdso.so.1,--hash-style=both,--no-undefined,--eh-frame-hdr,--build-id=none)
set_target_properties(drawproof_guests_vdso PROPERTIES LINK_DEPENDS ${vdso_script})
target_link_options(drawproof_guests_preload PRIVATE -Wl,--as-needed -Wl,-z,now)
target_link_options(drawproof_guests_voidstar PRIVATE -nostdlib -Wl,--no-undefined,-z,noexecstack,-s)
