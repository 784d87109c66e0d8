import type {Ability, Reader, Translate} from '#core'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {hasLowerSecrecyLevel} from '../follow-up/follow-up.ts'
import type {AgendaItemTable} from '../tables.ts'
import {listEarlierDecisions} from './earlier-decisions.store.ts'
import {formatResolutionText} from './resolution-wording.ts'

/** Builds the model of `committee/resolution/_earlier`. */
export async function buildEarlierDecisions(
  db: Reader,
  {row, item}: {row: {heldOn: string}; item: AgendaItemTable},
  {ability, t}: {ability: Ability; t: Translate},
) {
  return (await listEarlierDecisions(db, ability, item, row.heldOn)).map((earlier) => {
    const {number, year, heldOn, text, carried, instead} = earlier
    // A page that is not marked as secret may be printed or shown to others.
    const isMoreSecret = hasLowerSecrecyLevel(item.secrecy, earlier.secrecy)
    const outcome =
      text === null
        ? t(`agenda.state.${earlier.state}`)
        : formatResolutionText({text, carried: carried ?? 0, instead}, t)
    return {
      href: agendaItemPath(earlier),
      meeting: t('resolution.earlier.meeting', {number, year}),
      heldOn,
      committee: earlier.committeeId === item.committeeId ? null : earlier.committeeName,
      title: isMoreSecret || earlier.title === item.title ? null : earlier.title,
      text: isMoreSecret ? t('resolution.earlier.moreSecret') : outcome,
    }
  })
}
