// Calculates a transfer to another department (กรม), which also changes who keeps the official's record and who pays
// the salary.
import type {Translate} from '#core'
import {isSameNormalisedText} from '#thai'
import type {OrderLineTable} from '../tables.ts'

const transferFields = ['department', 'registerKeeper', 'payer'] as const

/**
 * The ministry, department, administration, register keeper and paying office of an official or a position. Null means
 * unknown.
 */
export type DepartmentAffiliation = Record<
  (typeof transferFields)[number] | 'ministry' | 'administration',
  string | null
>

/**
 * The outcome of a transfer. `open` lists the fields that were known for the old department but are still unknown for
 * the new one.
 */
export type DepartmentTransfer = {
  to: DepartmentAffiliation
  leavesPost: boolean
  open: (typeof transferFields)[number][]
}

export type TransferContext = {
  was: DepartmentAffiliation
  /**
   * The departments of the positions that the official may be moving to. This is the one position named in the order
   * line or, if none is named, every position in the destination office.
   */
  posts: readonly DepartmentAffiliation[]
  /** The ministries of the official's old and new units. */
  ministries: {from: string | null; to: string | null}
}

/**
 * Determines the official's new affiliation from the order entry, or else from values that all candidate positions
 * share. Returns null if the affiliation does not change.
 */
export function resolveDepartmentTransfer(line: OrderLineTable, move: TransferContext): DepartmentTransfer | null {
  const {was} = move
  if (!mayChangeDepartment(line, move)) return null
  const to = belongingAfter(line, move)
  if (was.department !== null && isSameNormalisedText(to.department, was.department)) {
    const within = {...was, registerKeeper: to.registerKeeper ?? was.registerKeeper, payer: to.payer ?? was.payer}
    return ['transfer', 'move-in'].includes(line.action) && transferFields.some((name) => within[name] !== was[name])
      ? {to: within, leavesPost: false, open: []}
      : null
  }
  // A position belongs to its department, so an official who transfers to another department must vacate it.
  const isOther = was.department !== null || move.ministries.from !== move.ministries.to
  const leavesPost = line.action === 'transfer' && line.toPositionNumber === null && isOther
  if (!leavesPost && was.ministry === null && transferFields.every((name) => was[name] === null && to[name] === null))
    return null
  return {to, leavesPost, open: transferFields.filter((name) => was[name] !== null && to[name] === null)}
}

/**
 * Whether a line of a personnel order may move the official to another department. A transfer always may, and so may a
 * move into the province that names a department. Other lines may only if they name a specific position, or a unit
 * under a different ministry.
 */
const mayChangeDepartment = (
  {action, toPositionId, toDepartment}: OrderLineTable,
  {was, ministries: {from, to}}: TransferContext,
): boolean =>
  action === 'transfer' ||
  (action === 'move-in' && toDepartment !== null) ||
  (was.department !== null && (toPositionId !== null || (to !== from && to !== was.ministry)))

function belongingAfter(line: OrderLineTable, {was, posts, ministries}: TransferContext): DepartmentAffiliation {
  const isMeant = ({department}: DepartmentAffiliation) =>
    line.toDepartment === null
      ? line.toPositionId !== null || !isSameNormalisedText(department, was.department)
      : isSameNormalisedText(department, line.toDepartment)
  const meant = posts.filter(isMeant)
  const agreed = (name: keyof DepartmentAffiliation) => {
    const [only = null, ...others] = new Set(meant.flatMap((post) => post[name] ?? []))
    return others.length === 0 ? only : null
  }
  return {
    ministry: agreed('ministry') ?? ministries.to,
    department: line.toDepartment ?? agreed('department'),
    administration: line.administration ?? agreed('administration'),
    registerKeeper: line.toRegisterKeeper ?? agreed('registerKeeper'),
    payer: line.toPayer ?? agreed('payer'),
  }
}

export const describeAffiliation = (to: DepartmentAffiliation | undefined, t: Translate): string[] =>
  to ? transferFields.map((name) => t(`order.changeOf.${name}`, {name: to[name] ?? t('order.fact.unknown')})) : []
