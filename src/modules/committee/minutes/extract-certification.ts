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
import {hasUnfilledBlank} from '../resolution/resolution-wording.ts'
import type {AgendaItemTable} from '../tables.ts'
import {minutesExtractPath} from './minutes.paper.ts'

/**
 * An extract of the minutes that is to be certified. `partyId` is the party whom the user has chosen as the accused.
 */
type Extract = {item: AgendaItemTable; committeeName: string; resolution: string[]; partyId: string | undefined}

/** Returns the case that an extract names, who certifies it, and notes on what prevents its certification. */
export async function loadExtractCertification(db: Reader, extract: Extract, {ability, today, t}: PageViewerContext) {
  const {item, committeeName, resolution, partyId} = extract
  const parties = await listAgendaItemParties(db, [item.id])
  // The title of a disciplinary agenda item does not name the accused, so the name is taken from the people whom the
  // item concerns. That list can contain several accused people and also excluded committee members, so the user may
  // have to choose one.
  const candidates = isDisciplinaryPenaltyItem(item) && can(ability, 'edit', agendaItemSubject, item) ? parties : []
  const accused = candidates.length === 1 ? candidates[0] : candidates.find(({id}) => id === partyId)
  const obstacles = [
    ...(resolution.some(hasUnfilledBlank) ? ['resolution.hasBlank'] : []),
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
