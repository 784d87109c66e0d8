import type {Deps} from '#core'
import {idsOf} from '#lib'
import {samples} from './files.ts'

export const attachment = {field: 'files', name: 'wrong.png', bytes: samples.png}

/** Returns the ids of all stored files, oldest first. */
export const fileIds = async ({db}: Deps) => idsOf(await db.selectFrom('file').select('id').orderBy('id').execute())
