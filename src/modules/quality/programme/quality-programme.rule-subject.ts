import {canSome, type RecordKind} from '#core'
import {type RuleSubject, recurringDutyDateFields, type Subject} from '#core/rules'
import {pluckIds} from '#lib'
import {loadAuditUnitNames} from '#modules/audit'
import {loadRecordStartDates, loadRuleParametersAndEvaluator} from '#modules/compliance'
import {addMonths, type Day} from '#thai'
import {assessmentsPath, selfAssessmentKind} from '../assessment/assessment.ts'
import {assessmentDueWarningMonths} from '../assessment/external-kind.ts'
import {findFormToFixAssessmentCycleBreach} from '../resolving-forms.ts'
import {listExternalAssessmentCycles} from './external-cycles.ts'
import {
  listAssessmentsCompletedByDate,
  listQualityProgrammeUnits,
  visibleProgrammeIds,
} from './quality-programme.store.ts'

/**
 * The types of assessment that fulfil the duty to be assessed externally: a full external assessment, or a
 * self-assessment validated by an independent person.
 */
const countedTypes = ['full', 'validated-self-assessment'] as const

const qualityProgramme: Subject = {
  name: 'quality-programme',
  label: {th: 'โปรแกรมประกันและปรับปรุงคุณภาพงานตรวจสอบภายใน', en: 'quality assurance and improvement programme'},
  facts: {
    lastExternalAssessmentOn: {
      type: 'date',
      label: {th: 'วันที่ประเมินคุณภาพจากภายนอกแล้วเสร็จครั้งล่าสุด', en: 'day the last external assessment was completed'},
    },
    // Any other form of assessment counts as no assessment, rather than as an invalid value.
    externalAssessmentType: {
      type: 'text',
      none: true,
      valueKeys: Object.fromEntries(countedTypes.map((type) => [type, `assessment.form.${type}`])),
      label: {th: 'รูปแบบของการประเมินคุณภาพจากภายนอก', en: 'form of the external assessment'},
    },
    auditUnitEstablishedOn: {
      type: 'date',
      label: {th: 'วันที่จัดตั้งหน่วยตรวจสอบภายใน', en: 'day the audit unit was established'},
    },
    lastInternalAssessmentOn: {
      type: 'date',
      label: {th: 'วันที่ประเมินตนเองแล้วเสร็จครั้งล่าสุด', en: 'day the last internal assessment was completed'},
    },
    lastReportedToGovernorOn: {
      type: 'date',
      label: {
        th: 'วันที่รายงานผลการประเมินคุณภาพต่อผู้ว่าราชการจังหวัดครั้งล่าสุด',
        en: 'day results of an assessment were last reported to the governor',
      },
    },
    ...recurringDutyDateFields,
    countsFrom: {
      ...recurringDutyDateFields.countsFrom,
      label: {
        th: 'วันที่ประเมินจากภายนอกครั้งก่อนหรือวันที่จัดตั้งหน่วยตรวจสอบภายใน',
        en: 'day of the previous external assessment or of the unit’s establishment',
      },
    },
  },
}

const programmeSubject = 'QualityProgramme'
const cycleRule = 'comptroller-general/external-assessment-every-five-years'

type CompletedAssessment = Awaited<ReturnType<typeof listAssessmentsCompletedByDate>>[number]

/**
 * Builds the values that compliance rules check about an audit unit's quality programme. They include the dates of its
 * latest internal and external assessments, and the date on which results were last reported to the governor.
 */
function programmeFacts(openedOn: Day | null, done: readonly CompletedAssessment[]) {
  const external = done.findLast(({kind}) => kind !== selfAssessmentKind)
  const reported = done.flatMap(({reportedOn}) => reportedOn ?? []).sort()
  return {
    lastExternalAssessmentOn: external?.completedOn ?? null,
    externalAssessmentType: external?.form ?? null,
    // Omit the founding date if it is unknown. It was never recorded for audit units that existed before the unit
    // register.
    ...(openedOn === null ? {} : {auditUnitEstablishedOn: openedOn}),
    lastInternalAssessmentOn: done.findLast(({kind}) => kind === selfAssessmentKind)?.completedOn ?? null,
    lastReportedToGovernorOn: reported.at(-1) ?? null,
  }
}

/**
 * Supplies the facts about each audit unit's quality programme to the compliance rules. A programme has its unit's ID.
 */
export const programmeRuleSubject: RuleSubject = {
  subject: qualityProgramme,
  record: programmeSubject,
  keeper: 'chief-auditor',
  deadlineTask({ruleId, dueOn}, {clock}) {
    if (ruleId !== cycleRule) return {}
    if (clock.today() < addMonths(dueOn, -assessmentDueWarningMonths)) return null
    return {label: {key: 'quality.tile.due'}, about: {key: 'quality.fullName'}, href: assessmentsPath}
  },
  async facts(deps, which, on = null) {
    const {db, clock} = deps
    const today = on ?? clock.today()
    const all = await listQualityProgrammeUnits(db)
    const units =
      'ids' in which
        ? all.filter(({id}) => which.ids.includes(id))
        : all.filter(({id}) => which.after === null || id > which.after).slice(0, which.limit)
    const done = Map.groupBy(await listAssessmentsCompletedByDate(db, pluckIds(units), today), ({unitId}) => unitId)
    const law = await loadRuleParametersAndEvaluator(deps, cycleRule)
    const {named} = await loadRecordStartDates(deps, qualityProgramme.name, on)
    const cyclesOf = (id: string, establishedOn: Day | null) =>
      listExternalAssessmentCycles({
        establishedOn,
        assessedOn: (done.get(id) ?? []).flatMap(({kind, completedOn}) =>
          kind === selfAssessmentKind ? [] : (completedOn ?? []),
        ),
        inForceFrom: law.periods[0]?.from ?? today,
        recordsBeginOn: named,
        today,
        deadlineAfter: (countsFrom) => law.dueOn({countsFrom}),
      })
    return units.map(({id, name, openedOn}) => ({
      id,
      unitId: id,
      label: name,
      facts: programmeFacts(openedOn, done.get(id) ?? []),
      occurrences: {[cycleRule]: cyclesOf(id, openedOn)},
    }))
  },
  mend: (_id, _fact, context) =>
    context.ruleId === cycleRule ? findFormToFixAssessmentCycleBreach(context) : assessmentsPath,
  touchedBy: {
    hears: ['QualityAssessment', 'Unit'],
    ids: async (db) => (await listQualityProgrammeUnits(db)).map(({id}) => id),
  },
}

export const qualityProgrammeRecordKinds: Record<string, RecordKind> = {
  [programmeSubject]: {
    label: 'assessor.record.programme',
    readable: (db, ability) => (canSome(ability, 'read', programmeSubject) ? visibleProgrammeIds(db, ability) : null),
    href: () => assessmentsPath,
    names: loadAuditUnitNames,
  },
}
