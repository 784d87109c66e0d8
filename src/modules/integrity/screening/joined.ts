// The docket step that merges a repeated complaint into the earlier docket. Afterwards, the merged docket is visible
// only to users who may see both dockets.

import {conflict} from '#lib'
import {arabicDigits, formatDay} from '#thai'
import {loadDossier} from '../docket/docket.store.ts'
import type {Dossier} from '../docket/dossier.ts'
import {isBarredFromDocket, isSameDocketPerson} from '../docket/guard.ts'
import {lockDocket} from '../docket/lock.ts'
import {raiseDocketAlert} from '../docket/oversight.ts'
import {isAwaitingScreening, isUndecidedCase, listAccusedStates} from '../docket/state.ts'
import * as ask from '../step/ask.ts'
import {defineStepKind, markStepAsOptionalIf} from '../step/step.ts'
import {buildStepContext, writeStep} from '../step/step-write.ts'
import {findSimilarDockets, listMergedDocketIds, selectMergeTargetDockets} from './joined.store.ts'

export const canMergeDocket = (dossier: Dossier): boolean =>
  dossier.docket.kind === 'complaint' && listAccusedStates(dossier).every((state) => state === 'received')

/**
 * Whether `later` can safely be merged into `earlier`. Everyone accused in `later` must also be accused in `earlier`,
 * or an accusation would be lost. Everyone barred from `later` must also be barred from `earlier`, or they could read
 * the complaint.
 */
const isCoveredBy = (earlier: Dossier, later: Dossier): boolean =>
  later.bars.every((bar) => bar.liftedReason !== null || isBarredFromDocket(earlier, bar)) &&
  later.accused.every((who) =>
    earlier.accused.some((other) => isSameDocketPerson({...who, accountId: null}, {...other, accountId: null})),
  )

export const docketMergedStep = defineStepKind({
  kind: 'joined',
  area: 'triage',
  about: 'docket',
  by: 'edit',
  when: (now) => markStepAsOptionalIf(canMergeDocket(now)),
  words: 'optional',
  own: ['words'],
  async asks(at) {
    const choices = (await findSimilarDockets(at.db, at.ability, at)).map(({reference, title, receivedOn}) => ({
      value: reference,
      label: `${reference} · ${formatDay(receivedOn, 'th', 'short')}`,
      help: title,
    }))
    return {
      ...(choices.length > 0 && {similar: ask.optionalSingleChoice(choices, {kind: 'radios'})}),
      reference: ask.optionalText(40, {
        width: 'medium',
        optional: choices.length > 0,
        help: 'triage.joined.referenceHelp',
      }),
    } as {similar: ask.StepQuestion<string | null | undefined>; reference: ask.StepQuestion<string | null>}
  },
  async details(at, {similar, reference}, refuse) {
    const field = reference === null && similar ? 'similar' : 'reference'
    const enteredReference = arabicDigits(reference ?? similar ?? '').toUpperCase()
    const earlier = await selectMergeTargetDockets(at.db, at.ability, at.docket)
      .selectAll()
      .where('docket.reference', '=', enteredReference.replace(/\s/g, ''))
      .executeTakeFirst()
    if (!earlier) refuse(field, enteredReference === '' ? 'triage.problem.whichEarlier' : 'triage.problem.noEarlier')
    else if (!isCoveredBy(await loadDossier(at.db, earlier), at)) refuse(field, 'triage.problem.wider')
    return {docketId: earlier?.id ?? ''}
  },
  // Leave the step's summary empty, so that it does not name the other docket. If the merger is undone, this step stays
  // visible, even to users who must not know that the other docket exists.
  says: () => [],
  async done(tx, {deps, docket}, {details}) {
    const earlier = await lockDocket(tx, details.docketId)
    if (earlier.docket.joinedToId !== null) throw conflict('docket.problem.notNow')
    // Raise an alert if the earlier case is already decided, because no one would examine the new accusation there.
    if (!listAccusedStates(earlier).every((state) => isAwaitingScreening(state) || isUndecidedCase(state)))
      await raiseDocketAlert(tx, {docket}, {key: 'dockets.alert.joined'})
    for (const id of await listMergedDocketIds(tx.db, docket.id))
      await writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, id)), {kind: 'joined', details})
  },
})
