// The tables and columns that the migrations make.
import {once, readText} from '#lib'

const expected = new URL('../../../migrations/tables.txt', import.meta.url)

export const expectedSchemaLines = once(() => readText(expected).trim().split('\n'))

/** The columns that the migrations give a table. */
export const columnsOfTable = (name: string): string[] | null =>
  expectedSchemaLines()
    .find((line) => line.startsWith(`${name} `))
    ?.split(' ')
    .slice(1) ?? null
