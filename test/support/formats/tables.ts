import {type Reader, readSchemaLines} from '#core'

/**
 * Lists all tables with their columns. Avoids Kysely's introspection, which can take half a minute on a MariaDB server
 * with many test databases.
 */
export const listTablesWithColumns = async (db: Reader) =>
  (await readSchemaLines(db)).map((line) => {
    const [name = '', ...columns] = line.split(' ')
    return {name, columns: columns.map((column) => ({name: column}))}
  })
