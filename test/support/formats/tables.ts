import {type Reader, tablesOf} from '#core'

/** Kysely's introspection can take MariaDB half a minute when it holds the databases of many tests. */
export const tablesIn = async (db: Reader) =>
  (await tablesOf(db)).map((line) => {
    const [name = '', ...columns] = line.split(' ')
    return {name, columns: columns.map((column) => ({name: column}))}
  })
