// The docket step in which the officer states the details of an accused's position, which determine the disciplinary
// authority.

import {differs, type Tx} from '#core'
import type {Problem} from '#lib'
import {levelsOf, type PostHeld, personnelTypes, positionTypes} from '#modules/personnel'
import type {Post} from '../docket/details.ts'
import {accusedRows} from '../docket/docket.store.ts'
import {isEnd} from '../docket/docket.ts'
import {ever, isUndecided, isUnscreened, stateOf} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import * as ask from '../step/ask.ts'
import {thai} from '../step/paper.ts'
import {type At, possible, type Refuse, stepKind} from '../step/step.ts'
import {commanderOf} from './commander.ts'
import {civilServant, powerOver} from './power.ts'

const kindsOfStaff = [...personnelTypes, 'ข้าราชการหรือพนักงานส่วนท้องถิ่น', 'เจ้าหน้าที่ประเภทอื่น']
const ranks = positionTypes.flatMap((type) => levelsOf[type].map((level) => `${type} ${level}`))

export const postOf = (who: AccusedTable | PostHeld): Post => {
  const {post, agency, agencyId, personnelType, positionType, positionLevel, administration, ministry, department} = who
  return {post, agency, agencyId, personnelType, positionType, positionLevel, administration, ministry, department}
}

const field = (name: string, first: string | null) => ({label: `power.field.${name}`, first: first ?? ''})

export const postAsks = (post: Post) => ({
  personnelType: ask.one(
    kindsOfStaff.map((value, at) => ({value, word: `power.staff.${at}`})),
    field('personnelType', post.personnelType),
  ),
  post: ask.optionalText(240, field('post', post.post)),
  rank: ask.optionalOne(
    ranks.map((value) => ({value, label: value.replace(' ', ' ระดับ')})),
    {...field('rank', `${post.positionType} ${post.positionLevel}`), help: 'power.help.rank'},
  ),
  agency: ask.optionalText(255, field('agency', post.agency)),
  administration: ask.optionalOne(ask.worded('power.administration', ['provincial', 'central', 'elsewhere']), {
    ...field('administration', post.administration),
    help: 'power.help.administration',
  }),
  department: ask.optionalText(255, field('department', post.department)),
  ministry: ask.optionalText(255, field('ministry', post.ministry)),
})

/**
 * Builds and validates position details from form input. If the entered agency matches that of a position in `known`,
 * its agency ID is reused.
 */
export function postFromInput(input: ask.Answers<ReturnType<typeof postAsks>>, known: Post[], refuse: Refuse): Post {
  const {personnelType, agency, administration, department, ministry} = input
  const [positionType = null, positionLevel = null] = (personnelType === civilServant && input.rank?.split(' ')) || []
  const agencyId = known.find((each) => each.agency === agency)?.agencyId ?? null
  const placed = {personnelType, positionType, positionLevel, administration}
  if (powerOver(placed).missing === 'positionLevel') refuse('rank', 'power.problem.rank')
  if (powerOver(placed).missing === 'administration') refuse('administration', 'power.problem.administration')
  return {...placed, post: input.post, agency, agencyId, department, ministry}
}

/**
 * Updates the accused's row to the latest stated position, because documents use the current position. The step stores
 * the previous position.
 */
export async function followPost(tx: Tx, at: At, before?: Post): Promise<void> {
  const {docket, who} = at
  const post = ever(at, 'post-stated', 'accused-moved').at(-1)?.details.post ?? before
  if (who && post && differs(who, post)) await accusedRows.change(tx, who, post, 'post-stated', {unitId: docket.unitId})
}

/** Validates that the governor is the disciplinary authority over the accused, and can therefore proceed. */
export function powerProblems(who: AccusedTable | null, field: string): Problem[] {
  const holder = who && powerOver(who).holder
  if (!who || holder === 'governor') return []
  const key = `power.problem.${holder === null ? 'unknown' : holder === 'outside-act' ? 'outsideAct' : 'outside'}`
  return [{field, message: {key, values: {name: who.name, commander: commanderOf(who, thai)}}}]
}

export const postStated = stepKind({
  kind: 'post-stated',
  area: 'power',
  about: 'accused',
  by: 'edit',
  when(now) {
    const state = stateOf(now)
    if (now.docket.kind !== 'complaint' || !now.who) return false
    const isWanted = powerOver(now.who).holder === null && (isUnscreened(state) || isUndecided(state))
    return isWanted ? 'next' : possible(!isEnd(state))
  },
  asks: ({who}) => ({...postAsks(postOf(who as AccusedTable)), source: ask.text(240)}),
  details({who}, input, refuse) {
    const before = postOf(who as AccusedTable)
    return {before, post: postFromInput(input, [before], refuse)}
  },
  done: (tx, at) => followPost(tx, at),
  revert: (tx, at, {details}) => followPost(tx, at, details.before),
})
