"""A connection to MariaDB. PyMySQL sends only text, and no pipelines."""

import pymysql
from program import Answer


class MariaDbSession:
    def __init__(self, host: str) -> None:
        """host: a name, or the folder of a socket."""
        place = {"unix_socket": f"{host}/socket"} if host.startswith("/") else {"host": host}
        several = pymysql.constants.CLIENT.MULTI_STATEMENTS
        try:
            self.link = pymysql.connect(
                **place, user="shop", database="shop", autocommit=True, client_flag=several
            )
        except pymysql.OperationalError as error:
            raise ConnectionError(str(error)) from error

    def send(self, statements: list[str], how: str) -> Answer:
        answer = Answer([])
        cursor = self.link.cursor()
        try:
            cursor.execute("; ".join(statements))
            while True:
                rows = [list(row) for row in cursor.fetchall()]
                answer.results.append(rows if cursor.description else cursor.rowcount)
                if not cursor.nextset():
                    break
        except pymysql.DatabaseError as error:
            answer.error = str(error.args[0])
        return answer

    def close(self) -> None:
        self.link.close()
