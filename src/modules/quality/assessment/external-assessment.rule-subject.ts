import {type Reader, type RecordedEvent, translator} from '#core'
import type {Facts, RuleFunctionDefinition, RuleSubject, Subject} from '#core/rules'
import {assessorsById, loadAssessorConflictRecords} from '../assessor/assessor.store.ts'
import {findAssessorConflicts} from '../assessor/conflict-of-interest.ts'
import {listAssessmentSelections, listSelectedAssessors} from '../assessor/selection.store.ts'
import {buildAssessorTeamRuleFacts, listAssessmentAuthors, type SelectedAssessor} from '../assessor/selection.ts'
import {findFormToFixExternalAssessmentBreach} from '../resolving-forms.ts'
import {requireStandardsEdition} from '../standard/standard.ts'
import {countRatedStandards, loadExternalAssessmentBatch} from './assessment.store.ts'
import {assessmentSubject, describeAssessment, isFromExternalAssessorReport, qualityRuleIds} from './assessment.ts'
import {assessmentName} from './assessment-text.page.ts'
import type {QualityAssessmentTable} from './tables.ts'

/**
 * Exposes a parameter that the office has configured as a value that compliance rules can use in their conditions. A
 * value of 0 means that there is no requirement.
 */
const requiredNumberTerm: RuleFunctionDefinition = {
  gives: 'int',
  params: {number: {from: 'parameter', type: 'int'}},
  compute: ({number}) => number as number,
}

const externalAssessment: Subject = {
  name: 'external-assessment',
  label: {th: 'การประเมินคุณภาพจากภายนอกองค์กร', en: 'external quality assessment'},
  facts: {
    completedOn: {type: 'date', label: {th: 'วันที่ประเมินแล้วเสร็จ', en: 'day the assessment was completed'}},
    assessorsIndependent: {
      type: 'flag',
      label: {th: 'ความเป็นอิสระของผู้ประเมินทุกคน', en: 'all assessors are independent'},
    },
    assessorsQualified: {
      type: 'flag',
      label: {th: 'คุณสมบัติของผู้ประเมินทุกคน', en: 'all assessors are qualified'},
    },
    teamHoldsCia: {
      type: 'flag',
      label: {th: 'การมีผู้ประเมินที่ถือวุฒิบัตร CIA', en: 'one of the team holds the CIA'},
    },
    standardsRated: {type: 'int', ofEntries: true, label: {th: 'จำนวนมาตรฐานที่ประเมินแล้ว', en: 'standards rated'}},
    standardsInForce: {type: 'int', label: {th: 'จำนวนมาตรฐานที่ใช้บังคับ', en: 'standards in force'}},
    improvementPlanOn: {
      type: 'date',
      label: {th: 'วันที่จัดทำแผนปรับปรุง', en: 'day the improvement plan was made'},
    },
  },
  terms: {asked: requiredNumberTerm},
}

/** Supplies the facts about external assessments of every type to the compliance rules. */
export const externalAssessmentRuleSubject: RuleSubject = {
  subject: externalAssessment,
  record: assessmentSubject,
  changesBack: true,
  keeper: 'chief-auditor',
  async deadlineTask({ruleId, subjectId}, {db}) {
    const [row] =
      ruleId === qualityRuleIds.improvementPlan ? await loadExternalAssessmentBatch(db, {ids: [subjectId]}) : []
    return row ? {label: {key: 'quality.tile.plan'}, about: describeAssessment(row), isAboutPublic: true} : {}
  },
  async facts({db, clock}, which, on = null) {
    const day = on ?? clock.today()
    const rows = await loadExternalAssessmentBatch(db, which)
    const ids = rows.map(({id}) => id)
    const rated = await countRatedStandards(db, ids)
    const completed = new Map(rows.map(({id, completedOn}) => [id, completedOn]))
    const selections = await listAssessmentSelections(db, ids)
    const assessors = await assessorsById(db, [...new Set(selections.map(({assessorId}) => assessorId))])
    const teams = new Map<string, SelectedAssessor[]>()
    for (const [unitId, own] of Map.groupBy(assessors, (each) => each.unitId)) {
      const records = await loadAssessorConflictRecords(db, unitId, own, day)
      for (const part of selections) {
        const assessor = own.find(({id}) => id === part.assessorId)
        if (!assessor) continue
        // For a completed assessment, check the assessors' independence as of the completion date. Conflicts of
        // interest that arose later do not count.
        const on = completed.get(part.assessmentId) ?? day
        const chosen = {
          part,
          assessor,
          ties: findAssessorConflicts({...assessor, declaredOn: part.declaredOn}, records, on < day ? on : day),
        }
        teams.set(part.assessmentId, [...(teams.get(part.assessmentId) ?? []), chosen])
      }
    }
    return rows.map((row) => ({
      id: row.id,
      unitId: row.unitId,
      label: assessmentName(row, 'th', th),
      facts: {
        completedOn: row.completedOn,
        ...(row.assessorsConfirmed ? {assessorsIndependent: true, assessorsQualified: true} : {}),
        ...buildAssessorTeamRuleFacts(row.kind, listAssessmentAuthors(row, teams.get(row.id) ?? [])),
        standardsInForce: requireStandardsEdition(row.edition).standards.length,
        ...resultFacts(row, rated.get(row.id)),
      },
    }))
  },
  mend: findFormToFixExternalAssessmentBreach,
  touchedBy: {
    // A change to these records can affect whether an assessor is independent and qualified.
    hears: ['Assessor', 'Official', 'Auditor', 'AuditorKin'],
    ids: listAssessmentsToRecheck,
  },
}

/**
 * Returns the values that the compliance rules check about an assessment's coverage of the standards and its
 * improvement plan. Without scores in Mukda, these values are known only if a user entered them. Missing values are
 * reported as unknown, so that they do not cause a violation.
 */
function resultFacts(row: QualityAssessmentTable, rated: number | undefined): Facts {
  const {improvementPlanOn} = row
  if (isFromExternalAssessorReport(row))
    return {
      improvementPlanOn,
      ...(row.coversAllStandards ? {standardsRated: requireStandardsEdition(row.edition).standards.length} : {}),
    }
  if (row.completedOn !== null && rated === undefined) return improvementPlanOn ? {improvementPlanOn} : {}
  return {standardsRated: rated ?? 0, improvementPlanOn}
}

/**
 * Any official may be an assessor's namesake, so a change to an official concerns every assessment under way. A completed
 * assessment is judged as of its completion. It waits for the nightly check, unless the official is one of its assessors.
 */
async function listAssessmentsToRecheck(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const concernsAll = events.some(({subject}) => subject !== 'Official')
  const changed = new Set<string | null>(events.map(({subjectId}) => subjectId))
  return (await listSelectedAssessors(db))
    .filter(({completedOn, officialId}) => concernsAll || completedOn === null || changed.has(officialId))
    .map(({assessmentId}) => assessmentId)
}

const th = translator('th')
