// Emails the notices of a resolution. For a notice to an agency, the agency's heads are proposed as recipients.

import {can, type Deps, translator} from '#core'
import {unitNamed} from '#modules/personnel'
import {type Dispatching, holdersOver, type Outgoing} from '#services/dispatch'
import {issuedEnclosure, lastEdition} from '#services/documents'
import {itemPath} from '../agenda/agenda-item.ts'
import {headRoles} from '../assignment/assignment.ts'
import {committeeOf} from '../meeting/meeting.store.ts'
import {isInquiry} from '../meeting/meeting.ts'
import {tasksOf} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {isOutdated} from './resolution-letter.page.ts'
import {lettersOf, resolutionToTell} from './resolution-letter.store.ts'

const thai = translator('th')
const kind = 'resolution-letter'

/**
 * Lists the recipients of a letter to a group of agencies that share a task: the agencies' heads. An agency whose head
 * has no account is listed by its own name.
 */
async function headsOfGroup(deps: Deps, resolutionId: string, name: string) {
  const heads: {name: string; accountId: string | null}[] = []
  for (const {who, groupName, ownerUnitId} of await tasksOf(deps.db, resolutionId)) {
    if (groupName !== name || ownerUnitId === null) continue
    const holders = await holdersOver(deps, [...headRoles], ownerUnitId)
    heads.push(...(holders.length > 0 ? holders : [{name: who, accountId: null}]))
  }
  return [...new Map(heads.map((head) => [head.accountId ?? head.name, head])).values()]
}

export const resolutionMail: Dispatching = {
  async papers(deps, {ability}, id) {
    const {db} = deps
    const resolution = await resolutionToTell(db, ability, id)
    if (!resolution || !can(ability, 'edit', resolutionSubject, resolution)) return []
    const {kind: committeeKind} = await committeeOf(db, resolution.committeeId)
    const letters = (await lettersOf(db, id)).map(async (row): Promise<Outgoing> => {
      const label = thai('dispatch.paper.resolution', {letter: row.letter ?? ''})
      return {
        name: row.id,
        label,
        edition: row.sentOn === null ? 0 : await lastEdition(db, kind, row.id),
        unitId: resolution.unitId,
        back: itemPath({id: resolution.itemId, meetingId: resolution.meetingId}),
        secret: resolution.secrecy !== 'open' || isInquiry({committeeKind}),
        ...((await isOutdated(db, row.id)) && {help: 'resolutionLetter.outdated'}),
        async recipients() {
          const heads = await headsOfGroup(deps, id, row.concerned ?? row.addressee)
          if (heads.length > 0) return heads
          const unit = await unitNamed(db, row.concerned ?? row.addressee)
          if (!unit) return [{name: row.addressee, accountId: null}]
          return holdersOver(deps, unit.kind === 'province' ? ['governor'] : ['unit-head', 'head-of-office'], unit.id)
        },
        contentFor: async () => ({subject: label, enclosures: [await issuedEnclosure(deps, kind, row.id)]}),
      }
    })
    return (await Promise.all(letters)).filter(({edition}) => edition > 0)
  },
}
