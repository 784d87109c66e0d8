// The API operation that reads one matter. It never reads the petitioner.
import {z} from 'zod'
import {orNotFound} from '#lib'
import {output, readOperation} from '#services/api'
import {listVisibleMattersByIds} from '../joining/joining.store.ts'
import {listMatterReferrals} from '../link/link.store.ts'
import type {ReferralTable} from '../link/tables.ts'
import {matterItem, presentMatterItem} from '../list/list.api.ts'
import {matters} from './matter.store.ts'
import {matterNatures, matterPath} from './matter.ts'

const {text, date} = output

const referral = z.object({
  id: output.id,
  state: z
    .enum(['proposed', 'returned', 'sent', 'answered', 'not-ours', 'checked', 'passed-on', 'ended'])
    .describe('`proposed`: it awaits a signature. `returned`: a draft. `not-ours`: the agency has sent it back.'),
  agencyId: output.id.nullable().describe('The unit that it goes to; null for an outside body.'),
  agency: text.describe('The name of the agency.'),
  letter: text.nullable().describe('The number of the letter; null until it has one.'),
  sentOn: date.nullable().describe('When it was sent; null until then.'),
  dueOn: date.nullable().describe('When the agency must answer; null unless an answer is awaited.'),
})

const matter = matterItem
  .extend({
    what: text.nullable().describe('The description.'),
    spot: text.nullable().describe('The village or spot; null without one.'),
    channel: text.nullable().describe('How it reached the centre.'),
    nature: z.enum(matterNatures).nullable().describe('The type of work.'),
    importance: text.nullable().describe('One of the centre’s levels of importance; null without one.'),
    closedOn: date.nullable().describe('When it was closed; null until then.'),
    joinedToId: output.id.nullable().describe('The matter that it is joined to, if the reader may see that matter.'),
    destroyedOn: date.nullable().describe('When its content was destroyed; null until then.'),
    referrals: z.array(referral).describe('Its referrals to agencies, the oldest first.'),
  })
  .meta({
    id: 'Matter',
    description: 'A matter. Once it is handed over or destroyed, the fields that the list lacks are null or empty.',
  })

const presentReferral = ({id, state, agencyId, agencyName, letter, sentOn, dueOn}: ReferralTable) => ({
  id,
  state,
  agencyId,
  agency: agencyName,
  letter,
  sentOn,
  dueOn: state === 'sent' ? dueOn : null,
})

export const readMatter = readOperation({
  path: matterPath(':id'),
  summary: 'A matter, without its petitioner',
  answer: matter,
  async read({deps: {db}, ability, param, t}) {
    const findListed = async (id: string) => (await listVisibleMattersByIds(db, ability, [id]))[0]
    const listed = orNotFound(await findListed(param('id')))
    // A matter that was handed over to HR stays in the centre's list, but nobody may read it.
    const readable = await matters.one(db, ability, listed.id)
    const row = readable?.destroyedOn === null ? readable : null
    const joinedTo = row?.joinedToId ? await findListed(row.joinedToId) : null
    return {
      ...presentMatterItem(listed, t),
      what: row?.what ?? null,
      spot: row?.spot ?? null,
      channel: row?.channel ?? null,
      nature: row?.nature ?? null,
      importance: row?.importance ?? null,
      closedOn: row?.closedOn ?? null,
      joinedToId: joinedTo?.id ?? null,
      destroyedOn: readable?.destroyedOn ?? null,
      referrals: row ? (await listMatterReferrals(db, row.id)).map(presentReferral) : [],
    }
  },
})
