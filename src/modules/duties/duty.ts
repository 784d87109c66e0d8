// A recurring duty in one fiscal year: a checklist of items, each with an owner, a due date and evidence.
import type {Role} from '#core'
import type {LegalBasisCertainty} from '#core/rules'
import type {Json} from '#lib'
import type {Day} from '#thai'

export const dutyKinds = ['ethics', 'openness', 'pmqa', 'development', 'control', 'privacy'] as const
export type DutyKind = (typeof dutyKinds)[number]

const hrRoles: Role[] = ['hr-head', 'hr-officer']

/** The roles that open and close the years of each type of duty, and assign its items. */
export const editorRolesByDutyKind: Record<DutyKind, Role[]> = {
  ethics: hrRoles,
  openness: hrRoles,
  pmqa: hrRoles,
  development: hrRoles,
  control: ['control-secretary'],
  privacy: ['privacy-officer'],
}

/**
 * The state of a duty item. `waived` means not done, for a stated reason. `dropped` means removed from the year's
 * checklist.
 */
type ItemState = 'open' | 'done' | 'waived' | 'dropped'

const evidenceForms = ['file', 'link', 'page'] as const

declare module '#core' {
  interface Database {
    duty: DutyTable
    dutyItem: DutyItemTable
    dutyEvidence: DutyEvidenceTable
  }
}

type Recorded = {id: string; recordedAt: string; recordedByName: string; version: number}

export type DutyTable = Recorded & {
  /** The ID of the province. */
  unitId: string
  kind: DutyKind
  fiscalYear: number
  /**
   * The version of the checklist that this year adopted. Later checklist files do not change the year automatically.
   */
  listYear: number
  listHash: string
  listSource: string
  listCertainty: LegalBasisCertainty
  /** The date on which the office last edited the checklist. An edited checklist is carried over to later years. */
  listEditedOn: Day | null
  /** When and by whom the checklist was confirmed in Mukda. Earlier releases recorded this only in the history. */
  listConfirmedOn: Day | null
  listConfirmedByName: string | null
  /** Extra checklist data as JSON, such as a scoring formula. Only the code for this type of duty interprets it. */
  more: string
  closedOn: Day | null
  /** The date on which the year's content was destroyed. The year then stays closed and empty. */
  destroyedOn: Day | null
}

export type DutyItemTable = Recorded & {
  dutyId: string
  unitId: string
  kind: DutyKind
  code: string
  position: number
  /** 1 if the item is on the checklist, or 0 if the office added it as an extra item without a code. */
  listed: number
  title: string
  /** The item's requirements, as a JSON list of sentences. */
  demands: Json<string[]>
  /**
   * The key of the Mukda-generated page that the checklist suggests as evidence for this item. `yearsBack` selects the
   * page's fiscal year: 0 for the duty's own year, 1 for the year before.
   */
  page: string | null
  yearsBack: number
  /** Extra checklist data for this item, as JSON. Only the code for this type of duty interprets it. */
  more: string
  ownerId: string | null
  dueOn: Day
  state: ItemState
  answer: string | null
  /** The requirements that the item's owner has marked as met, as a JSON list. */
  met: Json<string[]>
  doneOn: Day | null
  /** The name of the `AutoCompletionRule` that marks this item as done automatically. */
  doneBy: string | null
  /**
   * If a record elsewhere in Mukda, such as an approved plan, marked this item as done automatically, the date of that
   * record. While it is set, users cannot change the item's status by hand.
   */
  recordOn: Day | null
  /** When the office decided not to do a `waived` item. Earlier releases stored no date. */
  waivedOn?: Day | null
  reason: string | null
}

export type DutyEvidenceTable = Recorded & {
  itemId: string
  dutyId: string
  form: (typeof evidenceForms)[number]
  title: string
  url: string | null
  page: string | null
  /** If the evidence is a page that Mukda generates from its records, the fiscal year that the page covers. */
  fiscalYear: number | null
  onDay: Day
  withdrawnOn: Day | null
  reason: string | null
}

export const dutySubject = 'Duty'
export const dutyItemSubject = 'DutyItem'
export const dutyEvidenceSubject = 'DutyEvidence'

export const dutiesPath = '/duties'
export const dutyPath = (id: string): string => `/duties/years/${id}`
export const dutyItemPath = (id: string): string => `/duties/items/${id}`
export const dutyEvidencePath = (id: string): string => `/duties/evidence/${id}`
