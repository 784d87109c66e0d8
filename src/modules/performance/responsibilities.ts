import {can} from '#core'
import {orNotFound} from '#lib'
import type {Responsibility, ResponsibilityKind} from '#services/handover'
import {addDays, fullName} from '#thai'
import {agreementPath, agreementTitle} from './agreement/agreement.ts'
import type {AppraisalRow} from './appraisal/appraisal.store.ts'
import {appraisalFormPath} from './appraisal/appraisal.ts'
import {appraisalSegments} from './appraisal/records.store.ts'
import {assignAssessor, assignUnitAssessor, endUnitAssessor} from './assessor/assessor.actions.ts'
import {unitAssessors} from './assessor/unit-assessor.store.ts'
import {unitAssessorsPath} from './assessor/unit-assessor.ts'
import {reassignIndicatorOwner} from './indicator/indicator.actions.ts'
import {indicatorPath} from './indicator/result.ts'
import {assignRenewedIndicatorsToSuccessor} from './renewal/renewal.actions.ts'
import {
  listOpenAgreementsOfOfficial,
  listOpenAppraisalsOfReviewer,
  listOpenIndicatorsOfOwner,
  listUnitsAssessedBy,
  listUnscoredAppraisalSegmentsOfAssessor,
} from './responsibilities.store.ts'
import {formatAppraisalPeriod} from './round/round.paper.ts'

const toResponsibility = (form: AppraisalRow): Responsibility => ({
  id: form.id,
  label: `${fullName(form)} · ${formatAppraisalPeriod({...form, number: form.roundNumber})}`,
  href: appraisalFormPath(form.id),
  mayRead: (ability) => can(ability, 'read', 'Appraisal', form),
  mayPass: (ability) => can(ability, 'edit', 'Appraisal', form),
})

const unitAssessor: ResponsibilityKind = {
  label: 'unitAssessor.one',
  columns: ['unit_assessor.official_id'],
  dated: true,
  mayLapse: true,
  of: async (db, {officialId}, day) =>
    (await listUnitsAssessedBy(db, officialId, day)).map((row) => ({
      id: row.id,
      label: row.name,
      href: unitAssessorsPath,
      mayRead: (ability) => can(ability, 'read', 'UnitAssessor', row),
      mayPass: (ability) => can(ability, 'edit', 'UnitAssessor', row),
    })),
  async pass(tx, {id, to, day, reason}) {
    if (!to) return endUnitAssessor(tx, id, {toDay: addDays(day, -1), reason})
    const {unitId, toDay} = await unitAssessors.lockForUpdate(tx, id, 'edit', null)
    return assignUnitAssessor(tx, {unitId, assessor: to, fromDay: day, toDay, reason})
  },
}

const appraisal: ResponsibilityKind = {
  label: 'appraisal.handover.shares',
  columns: ['appraisal_share.assessor_id', 'appraisal.assessor_id'],
  of: async (db, {officialId}, _day, _t, {clock}) =>
    (await listUnscoredAppraisalSegmentsOfAssessor(db, officialId, clock.today())).map((row) => ({
      ...toResponsibility(row),
      id: row.shareId,
    })),
  async pass(tx, {id, to, reason}) {
    const {appraisalId, version} = await appraisalSegments.locked(tx, id, null)
    await assignAssessor(tx, {appraisalId, shareId: id}, {assessor: to!, reason, version})
  },
}

/**
 * An official's pending appraisal reviews. They cannot be handed over, because the chain of command determines the
 * reviewer.
 */
const appraisalReview: ResponsibilityKind = {
  label: 'appraisal.handover.reviews',
  columns: ['appraisal.reviewer_id', 'appraisal.upper_id'],
  of: async (db, {officialId}) => (await listOpenAppraisalsOfReviewer(db, officialId)).map(toResponsibility),
}

const indicator: ResponsibilityKind = {
  label: 'agreement.handover.indicators',
  columns: ['indicator.owner_official_id'],
  mayLapse: true,
  of: async (db, {officialId}, _day, t) =>
    (await listOpenIndicatorsOfOwner(db, officialId)).map(({agreement, isStored, ...row}) => ({
      id: row.id,
      label: `${row.name} · ${t('agreement.title', {name: agreement.unitName, year: agreement.fiscalYear})}`,
      href: isStored ? indicatorPath(row.id) : agreementPath(agreement.id),
      mayRead: (ability) =>
        can(ability, 'read', 'Agreement', agreement) || (isStored && can(ability, 'read', 'Indicator', row)),
      mayPass: (ability) => can(ability, 'draft', 'Agreement', agreement),
    })),
  async pass(tx, {id, from, to, reason}) {
    const row = orNotFound((await listOpenIndicatorsOfOwner(tx.db, from.officialId)).find((each) => each.id === id))
    await reassignIndicatorOwner(tx, row, to?.officialId ?? null, reason)
    if (to) await assignRenewedIndicatorsToSuccessor(tx, id, to.officialId, reason)
  },
}

/**
 * An official's own unfinished agreements. They cannot be handed over: the official reports on or cancels them, and the
 * successor makes a new agreement.
 */
const agreement: ResponsibilityKind = {
  label: 'agreement.handover.own',
  columns: ['agreement.official_id'],
  of: async (db, {officialId}, day) =>
    (await listOpenAgreementsOfOfficial(db, officialId, day)).map((row) => ({
      id: row.id,
      label: agreementTitle(row),
      href: agreementPath(row.id),
      mayRead: (ability) => can(ability, 'read', 'Agreement', row),
      mayPass: (ability) => can(ability, 'draft', 'Agreement', row),
    })),
}

export const responsibilities = {unitAssessor, appraisal, appraisalReview, indicator, agreement}
