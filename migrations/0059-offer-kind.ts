import {type AnyDatabase, addColumn, word} from './columns.ts'

/** The kind of item that an offered matter becomes, where its department knows it. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'agenda_offer', 'kind', word({nullable: true}))
}
