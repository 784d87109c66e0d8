// Brings back a docket that was withdrawn, with the steps that went with it.
import {type Ability, can, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {restoreMark} from '#services/from-paper'
import {takeOut} from '../../correction/withdrawal.actions.ts'
import {followMembers} from '../../inquiry/follow.ts'
import {kindOf} from '../../kinds.ts'
import * as ask from '../../step/ask.ts'
import {isOrder, orderNumberProblems, registerOrderNumber} from '../../step/order-number.ts'
import {follow} from '../../step/step.actions.ts'
import type {At} from '../../step/step.ts'
import {stepContext} from '../../step/step-write.ts'
import {recordedUntil} from '../../step/true-day.ts'
import {stepRowsOf, steps} from '../docket.store.ts'
import {docketSubject, stepSubject} from '../docket.ts'
import type {Step} from '../dossier.ts'
import {guard} from '../guard.ts'
import {lockDocket, restand} from '../lock.ts'
import {raiseAlert} from '../oversight.ts'
import type {DocketTable, StepTable} from '../tables.ts'
import {peopleForm} from './people.ts'

/** Of a docket that he may read. */
export const mayReinstate = (ability: Ability, docket: DocketTable): boolean =>
  docket.state === 'withdrawn' &&
  (can(ability, 'assign', docketSubject, docket) || can(ability, 'reinstate', docketSubject, docket))

export const reinstatement = peopleForm({
  name: 'reinstatement',
  path: 'reinstatement',
  by: 'read',
  isCorrection: true,
  asks({ability, docket}) {
    if (docket.state !== 'withdrawn') throw conflict('dockets.problem.notWithdrawn')
    if (!mayReinstate(ability, docket)) throw forbidden()
    return {reason: ask.lines(1000, {label: 'dockets.field.reason'})}
  },
  async act(tx, at, {reason}) {
    const withdrawal = at.steps.find(({kind}) => kind === 'entry-withdrawn') as Step<'entry-withdrawn'>
    const rows = (await stepRowsOf(tx.db, at.docket.id))
      .filter((row) => wentWith(withdrawal, row))
      .sort((one, other) => (one.place ?? 0) - (other.place ?? 0))
    await takeOut(tx, at.deps, at, [withdrawal], {state: 'withdrawn', reason})
    for (const row of rows) if (!(await restoreStep(tx, at, row, reason))) break
    const now = stepContext(tx, at.deps, await lockDocket(tx, at.docket.id))
    await followMembers(tx, {...now, today: recordedUntil(now)})
    await guard(tx, at.docket.id)
    await raiseAlert(tx, at, {key: 'dockets.alert.reinstated'})
  },
})

const wentWith = ({details, words}: Step<'entry-withdrawn'>, row: StepTable): boolean =>
  details.stepIds?.includes(row.id) ?? (row.state === 'withdrawn' && row.withdrawnReason === words)

/** The other docket may have ended since, and the offer to the committee was taken back. */
const takenAgain: Step['kind'][] = ['joined', 'sent-to-committee']

/** @returns false if it no longer fits the registers, which must not keep the docket itself from coming back */
async function restoreStep(tx: Tx, {deps, docket}: At, row: StepTable, reason: string): Promise<boolean> {
  const kind = kindOf(row.kind)
  if (!kind || takenAgain.includes(row.kind)) return false
  const step = {...row, details: JSON.parse(row.details)} as Step
  const now = stepContext(tx, deps, await lockDocket(tx, docket.id), row.accusedId)
  const at = {...now, today: row.onDay, fromPaper: Boolean(kind.signed)}
  if (kind.revert && (await kind.problems?.(at, step))?.length) return false
  if (isOrder(kind, step) && row.letter) {
    if ((await orderNumberProblems(at, row.letter)).length > 0) return false
    await registerOrderNumber(tx, at, row.id, row.letter)
  }
  await steps.change(tx, row, {state: 'done', withdrawnReason: null}, 'step-restored', {unitId: docket.unitId})
  await restoreMark(tx, {subject: stepSubject, id: row.id}, reason)
  const restored = await restand(tx, docket.id)
  if (kind.revert) await follow(tx, {...at, ...restored}, row.id)
  return true
}
