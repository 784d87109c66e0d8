import type {ExecutionContext} from 'ava'
import type {TestPersonWithClient} from '../audit/audit-office.ts'
import {postAndAssertAccepted, readPageJson} from '../audit/audit-plans.ts'

type Line = {code: string; seen: {name: string; value: string}; score: {name: string}; reason: {name: string}}

/**
 * Builds the fields of an assessment's scoring form. Every practice gets `score` and a reason, and `but` overrides the
 * score by practice code.
 */
export async function buildPracticeScoresInput(
  who: TestPersonWithClient,
  assessment: string,
  score: string,
  but: Record<string, string> = {},
): Promise<Record<string, string>> {
  const page = await readPageJson(who, `${assessment}/scores`)
  const lines: Line[] = page.groups.flatMap(({rows}: {rows: Line[]}) => rows)
  return Object.fromEntries(
    lines.flatMap((line) => [
      [line.seen.name, line.seen.value],
      [line.score.name, but[line.code] ?? score],
      [line.reason.name, `เหตุผลของ ${line.code}`],
    ]),
  )
}

/** Scores all practices of an assessment in one form. `but` overrides the score by practice code. */
export const submitAllPracticeScores = async (
  t: ExecutionContext,
  who: TestPersonWithClient,
  assessment: string,
  points: string,
  but: Record<string, string> = {},
): Promise<string> =>
  postAndAssertAccepted(t, who, `${assessment}/scores`, await buildPracticeScoresInput(who, assessment, points, but))

/** Submits one practice's form with its prefilled values, overridden by `more`. */
export async function submitPracticeForm(
  t: ExecutionContext,
  who: TestPersonWithClient,
  assessment: string,
  code: string,
  more: Record<string, string> = {},
): Promise<string> {
  const address = `${assessment}/practices/${code}/edit`
  const {form} = await readPageJson(who, address)
  const fields = Object.fromEntries(
    ['score', 'reason', 'evidence', 'gap', 'remedy'].map((name) => [name, form.fields[name].value]),
  )
  return postAndAssertAccepted(t, who, address, {...fields, ...more, version: String(form.version)})
}

/** Concludes an assessment on the day that the form suggests. */
export async function submitAssessmentConclusion(
  t: ExecutionContext,
  who: TestPersonWithClient,
  assessment: string,
  summary = 'ส่วนใหญ่เป็นไปตามมาตรฐาน',
) {
  const {form} = await readPageJson(who, `${assessment}/conclusion`)
  const {value: completedOn} = form.fields.completedOn
  return postAndAssertAccepted(t, who, `${assessment}/conclusion`, {
    verdict: 'เป็นไปตามมาตรฐาน',
    summary,
    completedOn,
    version: String(form.version),
  })
}

export const listItemCodes = (page: {groups: {items: {code: string}[]}[]}): string[] =>
  page.groups.flatMap(({items}) => items.map(({code}) => code))
