import {can} from '#core'
import {fullBatch, occurrenceFacts, type RuleSubject, type Subject} from '#core/rules'
import {idsOf} from '#lib'
import {beginningOfRecords} from '#modules/compliance'
import {type Day, daysBetween} from '#thai'
import {counterRules, lawOf} from '../counter/law.ts'
import {matterNumber} from '../matter/matter.ts'
import {explanationOccurrences} from './explanations.ts'
import {agenciesOfManuals, delaysOf, requestsToEvaluate} from './permission.store.ts'
import {requestSubject} from './permission.ts'
import {requestResolvingForm} from './resolving-forms.ts'

const day = (th: string, en: string) => ({type: 'date', label: {th, en}}) as const

const subject: Subject = {
  name: 'permission-request',
  label: {th: 'คำขออนุญาต', en: 'request for a permission'},
  facts: {
    ...occurrenceFacts,
    completeOn: day('วันที่เอกสารครบถ้วน', 'day it was complete'),
    dueByManualOn: {...day('วันครบกำหนดตามคู่มือ', 'last day by the manual'), plan: true},
    decidedOn: day('วันที่พิจารณาแล้วเสร็จ', 'day of the decision'),
    toldOn: day('วันที่แจ้งผล', 'day the applicant was told'),
    lastExplainedOn: day('วันที่แจ้งเหตุแห่งความล่าช้าครั้งล่าสุด', 'day the delay was last explained'),
    longestSilenceDays: {
      type: 'int',
      absent: 0,
      label: {th: 'จำนวนวันที่เว้นนานที่สุดก่อนแจ้งเหตุแต่ละครั้ง', en: 'longest wait for an explanation, in days'},
    },
  },
}

/**
 * Returns the longest gap in days before any explanation letter, counted from the previous letter or, for the first
 * letter, from the manual's due date.
 */
const longestSilence = (dueOn: Day | null, letters: readonly Day[]): number =>
  Math.max(0, ...letters.map((day, at) => daysBetween(letters[at - 1] ?? dueOn ?? day, day)))

export const requestRuleSubject: RuleSubject = {
  subject,
  record: requestSubject,
  keeper: 'centre-head',
  async facts(deps, which, on = null) {
    const {db} = deps
    const rows = await fullBatch(
      which,
      (some) => requestsToEvaluate(db, some),
      (all) => all.filter(({receivedOn}) => on === null || receivedOn <= on),
    )
    if (rows.length === 0) return []
    const timing = {
      law: await lawOf(deps, db),
      today: on ?? deps.clock.today(),
      recordsBeginOn: (await beginningOfRecords(deps, subject.name, on)).named,
    }
    const delays = await delaysOf(db, idsOf(rows))
    const letters = Map.groupBy(
      delays.filter(({explainedOn}) => on === null || explainedOn <= on),
      ({requestId}) => requestId,
    )
    const agencies = await agenciesOfManuals(
      db,
      rows.map(({manualId}) => manualId),
    )
    return rows.map((row) => {
      const {id, unitId, completeOn, dueOn, decidedOn, toldOn} = row
      const days = (letters.get(id) ?? []).map(({explainedOn}) => explainedOn)
      const explained = {lastExplainedOn: days.at(-1) ?? null, longestSilenceDays: longestSilence(dueOn, days)}
      return {
        id,
        unitId,
        owedBy: {unitId: agencies.get(row.manualId) ?? null},
        label: `คำขอที่ ${matterNumber(row)}`,
        facts: {completeOn, dueByManualOn: dueOn, decidedOn, toldOn, ...explained},
        occurrences: {
          [counterRules.delay]: explanationOccurrences({...timing, request: row, delays: letters.get(id) ?? []}),
        },
      }
    })
  },
  mend: requestResolvingForm,
  mayMend: (ability, record) => can(ability, 'edit', requestSubject, record),
}
