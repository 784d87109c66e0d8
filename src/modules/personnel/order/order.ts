// An order (คำสั่ง) changes an official's post, pay or service.
import type {Translate} from '#core'
import type {Message} from '#lib'
import {formatDocumentNumber} from '#services/registers'
import {addDays, type Day} from '#thai'
import type {OfficialHistoryKind} from '../official/official-file.store.ts'
import {
  atWorkStatus,
  isDepartedStatus,
  leftServiceStatus,
  type OfficialStatus,
  servingElsewhereStatus,
  suspendedStatus,
} from '../official/official-status.ts'

export const orderApprovalKindName = 'personnel-order'

/** The kind of the job that applies orders whose day has come. */
export const applyOrdersJob = 'personnel.apply-orders'

export const ordersPath = '/personnel/orders'
export const orderPath = (id: string): string => `${ordersPath}/${id}`
/**
 * The URL path of one line of a personnel order, which redirects to the order's page. Append `/facts` for the form that
 * records the line's legally required details.
 */
export const orderLinePath = (id: string): string => `${ordersPath}/lines/${id}`
/** The path of the form for a new order of one type about one official, for links from other pages. */
export const newOrderForOfficialPath = (kind: OrderKind, officialId: string, origin: OrderOrigin = 'own'): string =>
  `${ordersPath}${origin === 'own' ? '' : '/recorded'}/new?${new URLSearchParams({kind, officialId})}`

/** The path of the form that drafts a newcomer's appointment order. */
export const appointNewcomerPath = `${ordersPath}/newcomer/new`
/** The path of the form that adds a newcomer to a draft order. */
export const addNewcomerPath = (id: string): string => `${orderPath(id)}/newcomers/new`

/** The number of entries shown on one page of an order. */
export const orderLinesPerPage = 50

/** The actions that an order entry can perform on an official. */
export const orderActions = [
  'instate',
  'relocate',
  'transfer',
  'move-out',
  'move-in',
  'promote',
  'probation-passed',
  'probation-failed',
  'second',
  'salary',
  'resign',
  'retire',
  'end-contract',
  'renew',
  'act-in',
  'act-for',
  'delegate',
] as const

/** The types of disciplinary order. They are created through `discipline/`, not through the order forms. */
export const disciplineKinds = ['punish', 'annul-penalty', 'suspend', 'remove-pending', 'bring-back'] as const
export type DisciplineKind = (typeof disciplineKinds)[number]
/**
 * The actions of disciplinary order entries. `put-out` ends the official's service, and `reinstate` returns the
 * official to a different position.
 */
export type DisciplineAction = DisciplineKind | 'put-out' | 'reinstate'

export const isDisciplinaryOrderKind = (kind: string): boolean => disciplineKinds.some((each) => each === kind)

/** Any action of an order entry. Only a salary round creates `special-pay` (see `increase/`). */
export type OrderAction = (typeof orderActions)[number] | DisciplineAction | 'special-pay'

export const orderKinds = [...orderActions, 'correct', 'cancel'] as const
export type OrderKind = (typeof orderKinds)[number] | OrderAction

/** Whether this kind of order undoes another one. */
export const undoesAnotherOrder = (kind: OrderKind): kind is 'correct' | 'cancel' =>
  kind === 'correct' || kind === 'cancel'

/** Returns true if this type of personnel order appoints an acting official or delegates signing authority. */
export const grantsMandate = (kind: OrderKind): boolean =>
  kind === 'act-in' || kind === 'act-for' || kind === 'delegate'

/** The actions that the compliance rules check as appointments. */
export const appointmentOrderActions: readonly OrderAction[] = ['instate', 'relocate', 'transfer', 'move-in', 'promote']
/** The actions whose entry must name a new unit or position. */
export const actionsNeedingPlace: readonly OrderAction[] = ['instate', 'relocate', 'transfer', 'move-in', 'second']
export const resignationOrderActions: readonly OrderAction[] = ['resign']

/**
 * For each action of a personnel order, the histories in the personnel file (posting, salary or status) to which it
 * adds a row.
 */
export const historiesChangedByOrderAction: Readonly<Record<OrderAction, readonly OfficialHistoryKind[]>> = {
  instate: ['posting', 'status', 'salary'],
  relocate: ['posting', 'salary'],
  transfer: ['posting', 'salary'],
  'move-out': ['status'],
  'move-in': ['posting', 'status', 'salary'],
  promote: ['posting', 'salary'],
  'probation-passed': [],
  'probation-failed': ['status'],
  second: ['posting', 'status'],
  salary: ['salary'],
  'special-pay': [],
  resign: ['status'],
  retire: ['status'],
  'end-contract': ['status'],
  renew: [],
  'act-in': [],
  'act-for': [],
  delegate: [],
  punish: ['salary'],
  'annul-penalty': ['salary'],
  suspend: ['status'],
  'remove-pending': ['status'],
  'put-out': ['status', 'salary'],
  'bring-back': ['status', 'salary'],
  reinstate: ['posting', 'status', 'salary'],
}

/**
 * The official's service status after each action of a personnel order. Actions that are not listed leave the status
 * unchanged.
 */
export const statusAfterOrderAction: Partial<Record<OrderAction, OfficialStatus>> = {
  instate: atWorkStatus,
  'move-out': servingElsewhereStatus,
  'move-in': atWorkStatus,
  second: 'ช่วยราชการ',
  'probation-failed': leftServiceStatus,
  resign: leftServiceStatus,
  retire: leftServiceStatus,
  'end-contract': leftServiceStatus,
  suspend: suspendedStatus,
  'remove-pending': leftServiceStatus,
  'put-out': leftServiceStatus,
  'bring-back': atWorkStatus,
  reinstate: atWorkStatus,
}

/**
 * Lists the histories in the personnel file (posting, salary or status) to which a line of an order adds a row. Salary
 * is included only if the line sets a new salary.
 */
export const listHistoriesChangedByOrderLine = ({
  action,
  toSalary,
}: {
  action: OrderAction
  toSalary: number | null
}): OfficialHistoryKind[] =>
  historiesChangedByOrderAction[action].filter((kind) => kind !== 'salary' || toSalary !== null)

/** Whether this action ends an official's service here. */
export const isDepartureAction = (action: OrderAction): boolean => isDepartedStatus(statusAfterOrderAction[action])

/** Whether an action moves an official to or from an office outside the province. */
export const isCrossProvinceMove = (action: string | null): boolean => action === 'move-out' || action === 'move-in'

/** Whether an entry makes the official vacate their current position. A seconded official keeps it. */
export const vacatesPosition = ({action}: {action: OrderAction}): boolean =>
  isDepartureAction(action) || (action !== 'second' && historiesChangedByOrderAction[action].includes('posting'))

/** The actions that can begin or end an official's time in a position. */
export const holderChangingActions = (Object.keys(historiesChangedByOrderAction) as OrderAction[]).filter(
  (action) => vacatesPosition({action}) || statusAfterOrderAction[action] === atWorkStatus,
)

/**
 * Returns the date on which a seconded official's previous posting and status apply again, or null if the change has no
 * end.
 */
export const secondmentReturnDate = ({action, untilOn}: {action: OrderAction; untilOn: Day | null}): Day | null =>
  action === 'second' && untilOn !== null ? addDays(untilOn, 1) : null

/**
 * Where a personnel order comes from. An `own` order is drafted, approved and numbered by the province. A `recorded`
 * order was issued by a ministry or department, and is typed in from paper.
 */
export const orderOrigins = ['own', 'recorded'] as const
export type OrderOrigin = (typeof orderOrigins)[number]

/** The statuses of a personnel order, each with the colour style of its badge. */
const tones = {
  draft: 'neutral',
  proposed: 'attention',
  approved: 'attention',
  rejected: 'neutral',
  /** The order has been issued, but its changes have not been written to the personnel files yet. */
  'in-force': 'info',
  applied: 'good',
  /** Undone by another order. */
  cancelled: 'neutral',
  /** The draft was abandoned and never issued. */
  discarded: 'neutral',
} as const
export type OrderState = keyof typeof tones
export const orderStates = Object.keys(tones) as OrderState[]

/**
 * The statuses in which the compliance rules check an order. Drafts are included, so that problems appear before
 * submission. Discarded, rejected and cancelled orders have no legal effect.
 */
export const activeOrderStates: readonly OrderState[] = ['draft', 'proposed', 'approved', 'in-force', 'applied']

export const unissuedOrderStates: readonly OrderState[] = ['draft', 'proposed', 'approved']

/** An order that a correction has replaced is stored as cancelled, so the label depends on the order that undid it. */
export const orderStatusLabel = (state: OrderState, t: Translate, undoneBy?: {kind: OrderKind}): string =>
  t(state === 'cancelled' && undoneBy?.kind === 'correct' ? 'order.replaced' : `order.state.${state}`)

export const orderStatusBadge = (state: OrderState, t: Translate, undoneBy?: {kind: OrderKind}) => ({
  tone: tones[state],
  label: orderStatusLabel(state, t, undoneBy),
})

/** The authorities under which an order can be issued, regardless of who signs it. */
export const orderIssuingAuthorities = ['governor', 'department', 'ministry', 'other'] as const

/** The number and year of an order; null before it has them. */
export const formatOrderNumber = (order: {number: string | null; numberYear: number | null}): string | null =>
  order.number === null ? null : formatDocumentNumber({number: order.number, year: order.numberYear ?? 0})

/** The problems of one entry that prevent its order from being issued or applied. */
export type OrderLineProblems = {lineId: string; place: number; officialId: string; problems: Message[]}

/** Wraps the problems that concern an order as a whole. They have no entry and no official. */
export const toWholeOrderProblems = (problems: Message[]): OrderLineProblems[] =>
  problems.length > 0 ? [{lineId: '', place: 0, officialId: '', problems}] : []

/** Says a problem with the number of its entry and the official's name, or by itself if there is no name to show. */
export const describeOrderProblem = (problem: Message, place: number, name: string | undefined): Message =>
  name ? {key: 'order.problemAtLine', values: {...problem.values, place, name, problem: problem.key}} : problem

/** Whether an order is submitted or approved, but not issued yet. */
export const isOrderOutForSignature = ({state}: {state: OrderState}): boolean =>
  state === 'proposed' || state === 'approved'

/** Whether a problem says that a position is not free. It holds a signed order's effect, and never prevents its entry. */
export const isPositionConflict = ({key}: Message): boolean =>
  /^order\.problem\.post(Held|Given|Refilled(By|ByOrder)?|Frozen|Abolished)$/.test(key)
