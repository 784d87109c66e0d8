// Emails the notices of a resolution. For a notice to an agency, the agency's heads are proposed as recipients.

import {can, type Deps, translator} from '#core'
import {findUnitByName} from '#modules/personnel'
import {type DispatchSource, listRecipientsByRole, type OutgoingDocument} from '#services/dispatch'
import {findLastEditionNumber, loadIssuedEnclosure} from '#services/documents'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {assignmentHeadRoles} from '../assignment/assignment.ts'
import {loadCommitteeRef} from '../meeting/meeting.store.ts'
import {isInquiryCommittee} from '../meeting/meeting.ts'
import {listResolutionTasks} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {isResolutionLetterOutdated} from './resolution-letter.page.ts'
import {findResolutionForLetter, listResolutionLetters} from './resolution-letter.store.ts'

const thai = translator('th')
const kind = 'resolution-letter'

/**
 * Lists the recipients of a letter to a group of agencies that share a task: the agencies' heads. An agency whose head
 * has no account is listed by its own name.
 */
async function headsOfGroup(deps: Deps, resolutionId: string, name: string) {
  const heads: {name: string; accountId: string | null}[] = []
  for (const {who, groupName, ownerUnitId} of await listResolutionTasks(deps.db, resolutionId)) {
    if (groupName !== name || ownerUnitId === null) continue
    const holders = await listRecipientsByRole(deps, [...assignmentHeadRoles], ownerUnitId)
    heads.push(...(holders.length > 0 ? holders : [{name: who, accountId: null}]))
  }
  return [...new Map(heads.map((head) => [head.accountId ?? head.name, head])).values()]
}

export const resolutionEmailSource: DispatchSource = {
  async papers(deps, {ability}, id) {
    const {db} = deps
    const resolution = await findResolutionForLetter(db, ability, id)
    if (!resolution || !can(ability, 'edit', resolutionSubject, resolution)) return []
    const {kind: committeeKind} = await loadCommitteeRef(db, resolution.committeeId)
    const letters = (await listResolutionLetters(db, id)).map(async (row): Promise<OutgoingDocument> => {
      const label = thai('dispatch.paper.resolution', {letter: row.letter ?? ''})
      return {
        name: row.id,
        label,
        edition: row.sentOn === null ? 0 : await findLastEditionNumber(db, kind, row.id),
        unitId: resolution.unitId,
        back: agendaItemPath({id: resolution.itemId, meetingId: resolution.meetingId}),
        secret: resolution.secrecy !== 'open' || isInquiryCommittee({committeeKind}),
        ...((await isResolutionLetterOutdated(db, row.id)) && {help: 'resolutionLetter.outdated'}),
        async recipients() {
          const heads = await headsOfGroup(deps, id, row.concerned ?? row.addressee)
          if (heads.length > 0) return heads
          const unit = await findUnitByName(db, row.concerned ?? row.addressee)
          if (!unit) return [{name: row.addressee, accountId: null}]
          return listRecipientsByRole(
            deps,
            unit.kind === 'province' ? ['governor'] : ['unit-head', 'head-of-office'],
            unit.id,
          )
        },
        contentFor: async () => ({subject: label, enclosures: [await loadIssuedEnclosure(deps, kind, row.id)]}),
      }
    })
    return (await Promise.all(letters)).filter(({edition}) => edition > 0)
  },
}
