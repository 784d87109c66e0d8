// A standing duty in one fiscal year: a list of items, each with its owner, its day and its evidence.
import type {Role} from '#core'
import type {Certainty} from '#core/rules'
import type {Json} from '#lib'
import type {Day} from '#thai'

export const dutyKinds = ['ethics', 'openness', 'pmqa', 'development', 'control', 'privacy'] as const
export type DutyKind = (typeof dutyKinds)[number]

const hr: Role[] = ['hr-head', 'hr-officer']

/** Who opens and closes a year of each kind, and hands out its items. */
export const keepersOf: Record<DutyKind, Role[]> = {
  ethics: hr,
  openness: hr,
  pmqa: hr,
  development: hr,
  control: ['control-secretary'],
  privacy: ['privacy-officer'],
}

/** `waived`: not done, for a reason that is told. `dropped`: the year's list no longer has it. */
type ItemState = 'open' | 'done' | 'waived' | 'dropped'

const evidenceForms = ['file', 'link', 'page'] as const

declare module '#core' {
  interface Database {
    duty: DutyTable
    dutyItem: ItemTable
    dutyEvidence: EvidenceTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string; version: number}

export type DutyTable = Recorded & {
  /** The province. */
  unitId: string
  kind: DutyKind
  fiscalYear: number
  /** The list as the year took it over: later files change nothing by themselves. */
  listYear: number
  listHash: string
  listSource: string
  listCertainty: Certainty
  /** When the office last changed the list itself. Such a list is handed on to later years. */
  listEditedOn: Day | null
  /** When and by whom the list was confirmed on the pages. Earlier releases recorded this only in the history. */
  listConfirmedOn: Day | null
  listConfirmedByName: string | null
  /** JSON: what the list says beside its items, such as a formula. Only the kind reads it. */
  more: string
  closedOn: Day | null
  /** From then on it is closed and empty. */
  destroyedOn: Day | null
}

export type ItemTable = Recorded & {
  dutyId: string
  unitId: string
  kind: DutyKind
  code: string
  position: number
  /** 0 for one that the office added beside the list, without a code. */
  listed: number
  title: string
  /** JSON: what it demands, as sentences. */
  demands: Json<string[]>
  /** The live page that the list offers for it, of the year so many years back. */
  page: string | null
  yearsBack: number
  /** JSON: what the list says beside. Only the kind reads it. */
  more: string
  ownerId: string | null
  dueOn: Day
  state: ItemState
  answer: string | null
  /** JSON: the demands that its owner found met. */
  met: Json<string[]>
  doneOn: Day | null
  /** The name of the `Completion` that finishes it. */
  doneBy: string | null
  /** The day of that record. While it is set, only the record changes the item's state. */
  recordOn: Day | null
  /** When the office decided not to do a `waived` item. Earlier releases stored no date. */
  waivedOn?: Day | null
  reason: string | null
}

export type EvidenceTable = Recorded & {
  itemId: string
  dutyId: string
  form: (typeof evidenceForms)[number]
  title: string
  url: string | null
  page: string | null
  /** The year that a live page is about. */
  fiscalYear: number | null
  onDay: Day
  withdrawnOn: Day | null
  reason: string | null
}

export const dutySubject = 'Duty'
export const itemSubject = 'DutyItem'
export const evidenceSubject = 'DutyEvidence'

export const dutiesPath = '/duties'
export const dutyPath = (id: string): string => `/duties/years/${id}`
export const itemPath = (id: string): string => `/duties/items/${id}`
export const evidencePath = (id: string): string => `/duties/evidence/${id}`
