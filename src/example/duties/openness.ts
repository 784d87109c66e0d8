// Seeds the example province's annual transparency disclosures. Last year's are published, scored and closed; this
// year's are in progress.

import type {Deps, Tx} from '#core'
import {contentFromBytes, readJson} from '#lib'
import {listDutyItems} from '#modules/duties'
import type {DutyItemTable} from '#modules/duties/duty.ts'
import {assignDutyItems} from '#modules/duties/item/item.actions.ts'
import {addChecklistItem} from '#modules/duties/list/list.actions.ts'
import {resolveMonthDayInFiscalYear} from '#modules/duties/list/list.ts'
import {
  generateDisclosureContent,
  publishGeneratedDisclosurePages,
  publishItemFiles,
  publishItemLink,
  recordDisclosureScore,
} from '#modules/duties/openness/disclosure.actions.ts'
import {recordItaResult} from '#modules/duties/openness/measure/measure.actions.ts'
import {integrityMeasureEntity} from '#modules/duties/openness/measure/measure.ts'
import {closeDutyYear, openDutyYear} from '#modules/duties/year/year.actions.ts'
import {findUnitByName} from '#modules/personnel'
import {preparePublicCopies} from '#services/files'
import {fiscalYearOf} from '#thai'
import {opennessText as text} from './texts/index.ts'
import {createDatedAccountActionRunner} from './years.ts'

const hr = text.owners.humanResources
const strategy = text.owners.strategy

const planned = [
  [
    'anti-corruption',
    text.measures.pledge.title,
    text.measures.pledge.goal,
    hr,
    '12-09',
    20_000,
    text.measures.pledge.result,
  ],
  [
    'anti-corruption',
    text.measures.training.title,
    text.measures.training.goal,
    hr,
    '03-31',
    45_000,
    text.measures.training.result,
  ],
  [
    'integrity',
    text.measures.borrowing.title,
    text.measures.borrowing.goal,
    hr,
    '02-28',
    0,
    text.measures.borrowing.result,
  ],
  [
    'integrity',
    text.measures.spending.title,
    text.measures.spending.goal,
    strategy,
    '03-31',
    0,
    text.measures.spending.result,
  ],
] as const

/** A PNG image of one white pixel, in Base64. */
const picture = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGP4DwABAQEAsTj2FAAAAABJRU5ErkJggg=='

async function publish(tx: Tx, deps: Deps, item: DutyItemTable, year: number): Promise<void> {
  const checked = {version: null, met: readJson(item.demands)}
  const {parts, missing} = await generateDisclosureContent(deps, tx.db, item, year)
  // The gift report for the time before Mukda's records begin is published as a link to the office's own website.
  const lacksGiftReport = missing.some(({page}) => page === 'gift-report')
  if (parts.length > 0 && !lacksGiftReport) return publishGeneratedDisclosurePages(tx, deps, item.id, checked)
  const uploads = [
    {field: 'files', name: `${item.code}.png`, content: contentFromBytes(Buffer.from(picture, 'base64'))},
  ]
  await publishItemLink(tx, deps, item.id, {...checked, url: `https://www.example.org/${year}/${item.code}`, uploads})
}

async function plan(tx: Tx, unitId: string, fiscalYear: number, today: string): Promise<void> {
  for (const [plan, title, goal, owner, due, baht, result] of planned) {
    const dueOn = resolveMonthDayInFiscalYear(fiscalYear, due)
    const budget = baht * 100
    const done = dueOn < today && {result, spent: budget * 0.9, doneOn: dueOn}
    await integrityMeasureEntity.add(tx, 'edit', {unitId, fiscalYear, plan, title, goal, owner, dueOn, budget, ...done})
  }
}

export async function seedTransparencyDisclosures(all: Deps): Promise<void> {
  const on = createDatedAccountActionRunner(all, 'hr-officer')
  const today = all.clock.today()
  const now = fiscalYearOf(today)
  const unitId = (await findUnitByName(all.db, 'จ.มห'))?.id ?? ''
  const last = now - 1
  const analysis = text.analysis

  async function begin(tx: Tx, deps: Deps, fiscalYear: number, iit: number) {
    await plan(tx, unitId, fiscalYear, tx.today)
    const eit = iit - 310
    const oit = 9524
    const total = Math.round(0.3 * iit + 0.3 * eit + 0.4 * oit)
    await recordItaResult(tx, {unitId, fiscalYear: fiscalYear - 1, iit, eit, oit, total, analysis}, 0)
    const id = await openDutyYear(tx, deps, {unitId, kind: 'openness', fiscalYear, copy: true})
    const items = await listDutyItems(tx.db, id)
    const orphans = items.flatMap(({id, ownerId}) => (ownerId ? [] : [id]))
    if (orphans.length > 0) await assignDutyItems(tx, id, orphans, tx.actor.accountId ?? '')
    return {id, items}
  }

  const ended = await on(resolveMonthDayInFiscalYear(last, '04-20'), async (tx, deps) => {
    await plan(tx, unitId, last - 1, tx.today)
    const year = await begin(tx, deps, last, 8812)
    for (const item of year.items) await publish(tx, deps, item, last)
    return year
  })
  await on(resolveMonthDayInFiscalYear(last, '06-30'), async (tx) => {
    const full = {score: 100, remark: null, explanation: null, finalScore: 100}
    const lower: Record<string, object> = {
      O9: {score: 0, remark: text.scores.feesRemark, explanation: text.scores.feesExplanation},
      O19: {score: 0, remark: text.scores.resultsRemark, finalScore: 0},
    }
    for (const {id, code} of ended.items) await recordDisclosureScore(tx, id, 0, {...full, ...lower[code]})
  })
  await on(today, async (tx, deps) => {
    await closeDutyYear(tx, deps, ended.id)
    const {id, items} = await begin(tx, deps, now, 9047)
    for (const item of items.filter(({code}) => ['O1', 'O3', 'O16', 'O18'].includes(code)))
      await publish(tx, deps, item, now)
    const entry = {
      code: 'O2',
      title: text.executives.title,
      demands: [text.executives.requirement],
      levels: [],
      page: null,
    }
    const added = await addChecklistItem(tx, deps, id, {
      ...entry,
      ownerId: tx.actor.accountId ?? '',
      dueOn: resolveMonthDayInFiscalYear(now, '04-30'),
    })
    const uploads = [
      {field: 'files', name: text.executives.fileName, content: contentFromBytes(Buffer.from(picture, 'base64'))},
    ]
    const copies = await preparePublicCopies(uploads)
    await publishItemFiles(tx, deps, added, {version: null, met: entry.demands, evidenceId: null, uploads, copies})
  })
}
