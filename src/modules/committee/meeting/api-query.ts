// What the API's lists of meetings and resolutions share.
import {z} from 'zod'
import {type ApiRequest, input} from '#services/api'
import {dateCursorPattern} from './list-parts.ts'
import {listPermittedCommittees} from './meeting.store.ts'

export const committeeParameter = input.id.optional().describe('A committee.')

export const loadCommitteeChoices = async ({deps, ability}: ApiRequest) =>
  (await listPermittedCommittees(deps.db, ability, 'read')).map(({id, name}) => ({value: id, label: name}))

export const dateCursorParameter = input
  .text(100)
  .pipe(z.string().regex(dateCursorPattern))
  .optional()
  .describe('Where the page begins. Do not make it: follow `next`.')
