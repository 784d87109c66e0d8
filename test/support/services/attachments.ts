import type {Deps} from '#core'
import {pluckIds} from '#lib'
import {sampleFileBytes} from './files.ts'

export const samplePngUpload = {field: 'files', name: 'wrong.png', bytes: sampleFileBytes.png}

/** Returns the ids of all stored files, oldest first. */
export const listStoredFileIds = async ({db}: Deps) =>
  pluckIds(await db.selectFrom('file').select('id').orderBy('id').execute())
