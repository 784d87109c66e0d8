import {listUnansweredResults} from '#modules/compliance/follow-up/before-records.store.ts'
import {getDutyResultViewerPosition} from '../checks/check.ts'
import type {SimulatedOffice} from '../office.ts'

/** The office answers that it did none of its open duties before the records began, so that the deadlines count. */
export async function answerBeforeRecordsQuestions(office: SimulatedOffice): Promise<void> {
  const results = await listUnansweredResults(office.db, {})
  const answers = results.flatMap(({id, ruleId, dueOn}) => {
    const duty = office.model.duties.find((each) => each.rule === ruleId && each.dueOn === dueOn)
    return duty ? {path: `/compliance/results/${id}/before-records`, who: getDutyResultViewerPosition(duty)} : []
  })
  for (const {who, path} of answers) await office.fill(who, path, {doneBeforeRecords: 'no'})
  if (answers.length > 0) await office.program.night({withForecast: true})
}
