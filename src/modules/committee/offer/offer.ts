// Offers (เรื่องที่เสนอเข้าที่ประชุม): records that other departments propose to a committee, and that its secretary
// puts on an agenda.
import type {Module} from '#core'
import {readJson} from '#lib'
import type {AgendaProposalKind} from '#services/agenda-offers'
import {meetingsPath} from '../meeting/meeting.ts'
import type {OfferedPerson, OfferState, ProposedAgendaItemTable} from './tables.ts'

export const offersPath = `${meetingsPath}/offers`
export const offerPath = (id: string): string => `${offersPath}/${id}`

export const agendaOfferStatusTones = {
  waiting: 'attention',
  placed: 'info',
  refused: 'neutral',
  withdrawn: 'neutral',
} as const satisfies Record<OfferState, string>

export const parseAffectedPeople = ({concerned}: Pick<ProposedAgendaItemTable, 'concerned'>): OfferedPerson[] =>
  readJson(concerned)

/**
 * Collects from all modules the record types that can be proposed for a committee's agenda, keyed by record type name.
 */
export const getAgendaProposalKinds = (modules: readonly Module[]): Map<string, AgendaProposalKind> =>
  new Map(modules.flatMap(({offers = {}}) => Object.entries(offers)))

/** Shortens a record's title to the length of an agenda item's title. */
export const toOfferTitle = (title: string): string => title.slice(0, 240).trim()

/** Returns the texts that an offer proposes for its agenda item. The department's note follows the record's facts. */
export const toAgendaItemTexts = ({title, background, note, proposal}: ProposedAgendaItemTable) => ({
  title,
  background: [background, note].filter((each) => each !== null).join('\n\n') || null,
  proposal,
})
