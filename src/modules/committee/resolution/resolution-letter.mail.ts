// The letters that tell a resolution, by mail. One to an agency is offered to its heads.

import {can, translator} from '#core'
import {unitNamed} from '#modules/personnel'
import {type Dispatching, holdersOver, type Outgoing} from '#services/dispatch'
import {issuedEnclosure, lastEdition} from '#services/documents'
import {itemPath} from '../agenda/agenda-item.ts'
import {committeeOf} from '../meeting/meeting.store.ts'
import {isInquiry} from '../meeting/meeting.ts'
import {resolutionSubject} from './resolution.ts'
import {isOutdated} from './resolution-letter.page.ts'
import {lettersOf, resolutionToTell} from './resolution-letter.store.ts'

const thai = translator('th')
const kind = 'resolution-letter'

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
