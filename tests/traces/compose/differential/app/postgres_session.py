"""A connection to PostgreSQL that sends a call in each of the forms that drivers use."""

import re
from typing import Any

import psycopg
from program import Answer, Result

LITERAL = re.compile(r"'[^']*'|(?<!LIMIT )\b\d+\b")


def with_parameters(statement: str) -> tuple[str, list[str | int]]:
    values = [it[1:-1] if it[0] == "'" else int(it) for it in LITERAL.findall(statement)]
    return LITERAL.sub("%s", statement), values


def result_of(cursor: psycopg.Cursor[Any]) -> Result:
    return [list(row) for row in cursor.fetchall()] if cursor.description else cursor.rowcount


class PostgresSession:
    def __init__(self, host: str) -> None:
        """host: a name, or the folder of a socket."""
        try:
            self.link = psycopg.connect(
                host=host, port=5432, user="shop", dbname="postgres", autocommit=True
            )
        except psycopg.OperationalError as error:
            raise ConnectionError(str(error)) from error

    def send(self, statements: list[str], how: str) -> Answer:
        try:
            return Answer(self.results_of(statements, how))
        except psycopg.DatabaseError as error:
            if not error.sqlstate:
                raise
            return Answer([], error.sqlstate)

    def results_of(self, statements: list[str], how: str) -> list[Result]:
        if how == "pipeline":
            return self.results_of_pipeline(statements)
        if how in ("bound", "prepared"):
            cursor = self.link.execute(*with_parameters(statements[0]), prepare=how == "prepared")
            return [result_of(cursor)]
        cursor = self.link.execute("; ".join(statements), prepare=False)
        results = [result_of(cursor)]
        while cursor.nextset():
            results.append(result_of(cursor))
        return results

    def results_of_pipeline(self, statements: list[str]) -> list[Result]:
        """Through libpq itself, because psycopg stops sending if an error happens to come early."""
        link = self.link.pgconn
        link.enter_pipeline_mode()
        for statement in statements:
            text, values = with_parameters(statement)
            text %= tuple(
                f"${i + 1}" + ("::int" if isinstance(it, int) else "")
                for i, it in enumerate(values)
            )
            link.send_query_params(text.encode(), [str(it).encode() for it in values])
        link.pipeline_sync()
        answers = []
        while not answers or answers[-1].status != psycopg.pq.ExecStatus.PIPELINE_SYNC:
            answers += self.link.wait(psycopg.generators.execute(link))
        link.exit_pipeline_mode()
        for answer in answers:
            if answer.status == psycopg.pq.ExecStatus.FATAL_ERROR:
                raise psycopg.errors.error_from_result(answer)
        return [self.rows_or_count(it) for it in answers[:-1]]

    def rows_or_count(self, answer: psycopg.pq.abc.PGresult) -> Result:
        if not answer.nfields:
            return answer.command_tuples or 0
        loader = psycopg.adapt.Transformer(self.link)
        loader.set_pgresult(answer)
        return loader.load_rows(0, answer.ntuples, list)

    def close(self) -> None:
        self.link.close()
