// Whoever goes to another department (กรม) has his register kept and his salary paid by others from then on.
import type {Translate} from '#core'
import {sameText} from '#thai'
import type {OrderLineTable} from '../tables.ts'

const transferFields = ['department', 'registerKeeper', 'payer'] as const

/** As in the entry `belonging` of a file, and in a post. Null: not known. */
export type Belonging = Record<(typeof transferFields)[number] | 'ministry' | 'administration', string | null>

/** `open`: what the file knew of the old department, and nothing says of the new one. */
export type Transfer = {to: Belonging; leavesPost: boolean; open: (typeof transferFields)[number][]}

export type Move = {
  was: Belonging
  /** The post that the line names, or else all posts of the office it leads to. */
  posts: readonly Belonging[]
  /** The ministries of the units he leaves and goes to. */
  ministries: {from: string | null; to: string | null}
}

/** What the line says comes first, then what those posts agree on. Null if the official belongs where he did. */
export function transferOf(line: OrderLineTable, move: Move): Transfer | null {
  const {was} = move
  if (!mayLeave(line, move)) return null
  const to = belongingAfter(line, move)
  if (was.department !== null && sameText(to.department, was.department)) {
    const within = {...was, registerKeeper: to.registerKeeper ?? was.registerKeeper, payer: to.payer ?? was.payer}
    return ['transfer', 'move-in'].includes(line.action) && transferFields.some((name) => within[name] !== was[name])
      ? {to: within, leavesPost: false, open: []}
      : null
  }
  // a numbered post stays with its department
  const isOther = was.department !== null || move.ministries.from !== move.ministries.to
  const leavesPost = line.action === 'transfer' && line.toPositionNumber === null && isOther
  if (!leavesPost && was.ministry === null && transferFields.every((name) => was[name] === null && to[name] === null))
    return null
  return {to, leavesPost, open: transferFields.filter((name) => was[name] !== null && to[name] === null)}
}

/** An order of another kind shows it only by its post, or by a unit of another ministry. */
const mayLeave = ({action, toPositionId, toDepartment}: OrderLineTable, {was, ministries: {from, to}}: Move): boolean =>
  action === 'transfer' ||
  (action === 'move-in' && toDepartment !== null) ||
  (was.department !== null && (toPositionId !== null || (to !== from && to !== was.ministry)))

function belongingAfter(line: OrderLineTable, {was, posts, ministries}: Move): Belonging {
  const isMeant = ({department}: Belonging) =>
    line.toDepartment === null
      ? line.toPositionId !== null || !sameText(department, was.department)
      : sameText(department, line.toDepartment)
  const meant = posts.filter(isMeant)
  const agreed = (name: keyof Belonging) => {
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

export const describeBelonging = (to: Belonging | undefined, t: Translate): string[] =>
  to ? transferFields.map((name) => t(`order.changeOf.${name}`, {name: to[name] ?? t('order.fact.unknown')})) : []
