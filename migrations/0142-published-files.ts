import {type AnyDatabase, addColumn, id} from './columns.ts'

/** An edition can be the files of a piece of evidence. */
export const up = (db: AnyDatabase) => addColumn(db, 'disclosure', 'evidence_id', id({nullable: true}))
