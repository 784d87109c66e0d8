import {type AnyDatabase, addColumn, day} from './columns.ts'

/** The office can change a year's list itself. */
export const up = (db: AnyDatabase) => addColumn(db, 'duty', 'list_edited_on', day({nullable: true}))
