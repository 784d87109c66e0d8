// An extract of the minutes can be certified only if it identifies the case that was decided, and no placeholder in the
// resolution's text is left unfilled.
import {can, type Reader} from '#core'
import {type DocumentNote, signerNote} from '#services/documents'
import {isSameName} from '#thai'
import {type PageViewerContext, withQuery} from '#web'
import {listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {agendaItemPath, agendaItemSubject} from '../agenda/agenda-item.ts'
import {findSeatHolderName, secretaryRolesByPreference} from '../committee/chair.ts'
import {prependSpaceIfAbbreviated} from '../committee/committee.ts'
import {isDisciplinaryPenaltyItem} from '../resolution/penalty.ts'
import {hasUnfilledTemplatePlaceholder} from '../resolution/resolution-wording.ts'
import type {AgendaItemTable} from '../tables.ts'
import {minutesExtractPath} from './minutes.paper.ts'

/**
 * An extract of the minutes about one agenda item, to be certified. A disciplinary item may concern several people, and
 * `partyId` is the one whom the user has picked as the accused.
 */
type Extract = {item: AgendaItemTable; committeeName: string; resolution: string[]; partyId: string | undefined}

/**
 * Loads the details for certifying an extract of the minutes as a true copy. Returns the case that it concerns, the
 * certifying person, and any obstacles, such as an unfilled blank in the resolution.
 */
export async function loadExtractCertification(db: Reader, extract: Extract, {ability, today, t}: PageViewerContext) {
  const {item, committeeName, resolution, partyId} = extract
  const parties = await listAgendaItemParties(db, [item.id])
  // An extract of the minutes on a disciplinary item must name the accused, but the item's title does not. The name
  // comes from the item's list of concerned people instead. That list can hold several accused and also excluded
  // committee members, so the user may have to choose.
  const candidates = isDisciplinaryPenaltyItem(item) && can(ability, 'edit', agendaItemSubject, item) ? parties : []
  const accused = candidates.length === 1 ? candidates[0] : candidates.find(({id}) => id === partyId)
  const obstacles = [
    ...(resolution.some(hasUnfilledTemplatePlaceholder) ? ['resolution.hasBlank'] : []),
    ...(isDisciplinaryPenaltyItem(item) && !accused ? ['minutes.caseUnnamed'] : []),
  ]
  const notes: DocumentNote[] = [
    ...obstacles.map((key) => signerNote(t, {key}, agendaItemPath(item))),
    ...candidates
      .filter((party) => party !== accused)
      .map(({id, name}) => ({
        text: t('minutes.extractFor', {name}),
        href: withQuery(minutesExtractPath(item), {party: id}),
      })),
  ]
  const secretary = await findSeatHolderName(db, item.committeeId, secretaryRolesByPreference, today)
  const isConcerned = secretary !== null && parties.some(({name}) => isSameName(name, secretary))
  return {
    notes,
    caseName: accused ? `ราย ${accused.name}` : null,
    isCertifiable: obstacles.length === 0,
    signerName: isConcerned ? null : secretary,
    signer: isConcerned ? null : `เลขานุการ${prependSpaceIfAbbreviated(committeeName)}`,
  }
}
