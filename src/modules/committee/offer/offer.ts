// เรื่องที่เสนอเข้าที่ประชุม: records that other departments put before a committee and its secretary takes up.
import {z} from 'zod'
import type {Module} from '#core'
import type {Concerned, OfferKind} from '#services/agenda-offers'
import {choice, flag, optionalText, requiredText, ticked} from '#web/fields'
import {parts} from '../agenda/agenda-item.ts'
import {meetingsPath} from '../meeting/meeting.ts'
import type {OfferState, OfferTable} from './tables.ts'

export const offersPath = `${meetingsPath}/offers`
export const offerPath = (id: string): string => `${offersPath}/${id}`

export const offerTones = {
  waiting: 'attention',
  placed: 'info',
  refused: 'neutral',
  withdrawn: 'neutral',
} as const satisfies Record<OfferState, string>

const version = z.coerce.number().int().catch(0)

export const offerForm = z.object({
  subject: requiredText(60),
  ids: ticked(),
  committeeId: requiredText(26),
  note: optionalText(4000),
  withFiles: flag().optional(),
})
export type OfferInput = z.output<typeof offerForm>

export const placingForm = z.object({meetingId: requiredText(26), part: choice(parts), version})
export type PlacingInput = z.output<typeof placingForm>

export const withdrawalForm = z.object({version})

export const concernedIn = ({concerned}: Pick<OfferTable, 'concerned'>): Concerned[] => JSON.parse(concerned)

/** The kinds of record that can be put before a committee, by the name of their subject. */
export const offerKinds = (modules: readonly Module[]): Map<string, OfferKind> =>
  new Map(modules.flatMap(({offers = {}}) => Object.entries(offers)))
