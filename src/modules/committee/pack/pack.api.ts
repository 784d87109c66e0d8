// The API operation that downloads a meeting pack. `read-pack.ts` leaves the secret items out for a token.
import {fileOperation} from '#services/api'
import {sendPack} from './pack.routes.ts'
import {packFilePath} from './pack.ts'

export const downloadPack = fileOperation({
  path: packFilePath(':id'),
  summary: 'The papers of a meeting as one PDF, without secret items',
  mediaType: 'application/pdf',
  send: ({ctx, deps}) => sendPack(ctx, deps),
})
