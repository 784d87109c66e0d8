import {can} from '#core'
import {type RuleSubject, readFilteredBatch, recurringDutyDateFields, type Subject} from '#core/rules'
import {pluckIds} from '#lib'
import {loadRecordStartDates} from '#modules/compliance'
import {type Day, daysBetween} from '#thai'
import {loadServiceCounterDeadlines, serviceCounterRuleIds} from '../counter/law.ts'
import {wordPermitDeadline} from '../counter/tasks.ts'
import {matterNumber} from '../matter/matter.ts'
import {listRequiredDelayExplanations} from './explanations.ts'
import {listPermitDelays, loadPermitRequestsForRuleCheck, mapPermitManualsToAgencies} from './permission.store.ts'
import {permitRequestSubject} from './permission.ts'
import {findFormToFixPermitBreach} from './resolving-forms.ts'

const dateFact = (th: string, en: string) => ({type: 'date', label: {th, en}}) as const

const subject: Subject = {
  name: 'permission-request',
  label: {th: 'คำขออนุญาต', en: 'request for a permission'},
  facts: {
    ...recurringDutyDateFields,
    completeOn: dateFact('วันที่เอกสารครบถ้วน', 'day it was complete'),
    dueByManualOn: {...dateFact('วันครบกำหนดตามคู่มือ', 'last day by the manual'), plan: true},
    decidedOn: dateFact('วันที่พิจารณาแล้วเสร็จ', 'day of the decision'),
    toldOn: dateFact('วันที่แจ้งผล', 'day the applicant was told'),
    lastExplainedOn: dateFact('วันที่แจ้งเหตุแห่งความล่าช้าครั้งล่าสุด', 'day the delay was last explained'),
    longestSilenceDays: {
      type: 'int',
      absent: 0,
      label: {th: 'จำนวนวันที่เว้นนานที่สุดก่อนแจ้งเหตุแต่ละครั้ง', en: 'longest wait for an explanation, in days'},
    },
  },
}

/**
 * Returns the longest time, in days, that an applicant waited for a letter explaining a permit's delay. The first wait
 * starts at the decision deadline, and each later wait starts at the previous letter.
 */
const longestExplanationGap = (dueOn: Day | null, letters: readonly Day[]): number =>
  Math.max(0, ...letters.map((day, at) => daysBetween(letters[at - 1] ?? dueOn ?? day, day)))

export const permitRuleSubject: RuleSubject = {
  subject,
  repeatingRules: [serviceCounterRuleIds.delay],
  record: permitRequestSubject,
  keeper: 'centre-head',
  async facts(deps, which, on = null) {
    const {db} = deps
    const rows = await readFilteredBatch(
      which,
      (some) => loadPermitRequestsForRuleCheck(db, some),
      (all) => all.filter(({receivedOn}) => on === null || receivedOn <= on),
    )
    if (rows.length === 0) return []
    const timing = {
      law: await loadServiceCounterDeadlines(deps, db),
      today: on ?? deps.clock.today(),
      recordsBeginOn: (await loadRecordStartDates(deps, subject.name, on)).named,
    }
    const delays = await listPermitDelays(db, pluckIds(rows))
    const letters = Map.groupBy(
      delays.filter(({explainedOn}) => on === null || explainedOn <= on),
      ({requestId}) => requestId,
    )
    const agencies = await mapPermitManualsToAgencies(
      db,
      rows.map(({manualId}) => manualId),
    )
    return rows.map((row) => {
      const {id, unitId, completeOn, dueOn, decidedOn, toldOn} = row
      const days = (letters.get(id) ?? []).map(({explainedOn}) => explainedOn)
      const explained = {lastExplainedOn: days.at(-1) ?? null, longestSilenceDays: longestExplanationGap(dueOn, days)}
      return {
        id,
        unitId,
        owedBy: {unitId: agencies.get(row.manualId) ?? null},
        label: `คำขอที่ ${matterNumber(row)}`,
        facts: {completeOn, dueByManualOn: dueOn, decidedOn, toldOn, ...explained},
        occurrences: {
          [serviceCounterRuleIds.delay]: listRequiredDelayExplanations({
            ...timing,
            request: row,
            delays: letters.get(id) ?? [],
          }),
        },
      }
    })
  },
  deadlineTask: wordPermitDeadline,
  mend: findFormToFixPermitBreach,
  mayMend: (ability, record) => can(ability, 'edit', permitRequestSubject, record),
}
