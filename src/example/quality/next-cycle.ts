// The example's next external assessment: agreed upon and half prepared, with an assessor and a sample of engagements.

import type {Deps} from '#core'
import {listOpenAuditUnits} from '#modules/audit'
import {prepareExternalAssessment} from '#modules/quality/assessment/assessment.actions.ts'
import type {AssessorInput} from '#modules/quality/assessor/assessor.actions.ts'
import {registerAssessor} from '#modules/quality/assessor/assessor.actions.ts'
import {selectAssessor} from '#modules/quality/assessor/selection.actions.ts'
import {listAuditUnitStaff} from '#modules/quality/colleagues.ts'
import {listAssessmentPreparationSteps} from '#modules/quality/cycle/cycle.store.ts'
import {changeCycleStep} from '#modules/quality/cycle/cycle-step.actions.ts'
import {drawAssessmentSample} from '#modules/quality/sample/engagement-sample.actions.ts'
import {addDays, addMonths, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {exampleLang} from '../language.ts'
import {qualityText as text} from './texts/index.ts'

/**
 * Seeds the next external assessment. Each preparation step gets an owner, and all steps already due are marked as
 * done, except the latest.
 */
export async function seedNextExternalAssessment(deps: Deps, dueOn: Day): Promise<void> {
  const today = deps.clock.today()
  const requestedOn = addMonths(dueOn, -13)
  const id = await createBackdatedRunner(deps, requestedOn)('chief-auditor', async (tx) => {
    const unitId = (await listOpenAuditUnits(tx.db))[0]?.unitId ?? ''
    return prepareExternalAssessment(
      tx,
      unitId,
      {kind: 'peer', form: 'full', year: fiscalYearOf(dueOn), dueOn},
      exampleLang,
    )
  })
  const steps = await listAssessmentPreparationSteps(deps.db, id)
  const come = steps.filter((step) => step.dueOn < today)
  for (const [at, step] of steps.entries()) {
    const isDone = come.indexOf(step) >= 0 && step !== come.at(-1)
    const doneOn = isDone ? addDays(step.dueOn, -4) : null
    await createBackdatedRunner(deps, doneOn ?? requestedOn)('chief-auditor', async (tx) => {
      const people = await listAuditUnitStaff(tx.db, step.unitId)
      const {name, documents, dueOn: by, version} = step
      const reference = isDone && at === 0 ? 'มห 0017.6/214' : null
      const ownerId = people[at % people.length]?.id ?? null
      await changeCycleStep(tx, id, step.id, {
        name,
        documents,
        dueOn: by,
        ownerId,
        doneOn,
        reference,
        note: null,
        version,
      })
    })
  }
  await seedAssessorsAndSample(deps, id, {on: addMonths(today < dueOn ? today : dueOn, -2), dueOn})
}

/** Registers two assessors: one who is independent, and one whose office was assessed by this unit. */
async function seedAssessorsAndSample(
  deps: Deps,
  assessmentId: string,
  {on, dueOn}: {on: Day; dueOn: Day},
): Promise<void> {
  const known = {qualifications: ['internal-audit', 'assessment-training'], workedUntil: null, kin: null} as const
  await createBackdatedRunner(deps, on)('chief-auditor', async (tx) => {
    const register = (more: Pick<AssessorInput, 'name' | 'office' | 'post' | 'experience' | 'assessedByUsOn'>) =>
      registerAssessor(tx, {
        ...known,
        qualifications: [...known.qualifications],
        declaredOn: addDays(on, -7),
        version: 0,
        ...more,
      })
    await register({
      name: text.assessors.assessedByUs.name,
      office: text.assessors.assessedByUs.office,
      post: text.assessors.post,
      experience: null,
      assessedByUsOn: addMonths(on, -16),
    })
    const assessorId = await register({
      name: text.assessors.independent.name,
      office: text.assessors.independent.office,
      post: text.assessors.post,
      experience: text.assessors.independent.experience,
      assessedByUsOn: null,
    })
    await selectAssessor(tx, assessmentId, {
      assessorId,
      role: 'lead',
      reason: text.assessors.selectionReason,
      accountName: 'assessor',
      fromDay: on,
      toDay: dueOn,
      declaredOn: addDays(on, -7),
    })
    const year = fiscalYearOf(on)
    await drawAssessmentSample(tx, assessmentId, {
      fromDay: fiscalYearStart(year - 3),
      toDay: on,
      strata: 'kind',
      size: 4,
      seed: text.sampleSeed,
      reason: null,
      version: 0,
    })
  })
}
