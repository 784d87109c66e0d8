import {type Deps, transact, translator} from '#core'
import {collectYearlyReportGenerators} from '#services/live-pages'
import {changeSetting, type RecordKeepingStartSource} from '#services/settings'
import {consoleCaller} from '../console.ts'

/**
 * Renders a module's generated report for a fiscal year as lines: headings, texts and table rows. Returns null if the
 * report has no content.
 */
export async function readGeneratedReportLines(of: {deps: Deps; province: string}, name: string, fiscalYear: number) {
  const {deps, province: provinceId} = of
  const page = collectYearlyReportGenerators(deps).get(name)
  if (!page) throw new Error(`no live page ${name}`)
  const blocks = await page({deps, db: deps.db, provinceId, fiscalYear, on: deps.clock.today(), t: translator('th')})
  return (
    blocks?.flatMap(({heading = [], text = [], table}) =>
      [heading, text, table?.rows.map((row) => row.join(' | ')) ?? []].flat(),
    ) ?? null
  )
}

/** Sets the date from which the office's records of one type are complete. */
export async function setRecordsBeginDate(
  deps: Deps,
  setting: RecordKeepingStartSource['setting'],
  value: string,
): Promise<void> {
  const change = {value, from: null, to: null, reason: 'บันทึกย้อนหลังครบแล้ว', version: 0}
  await transact(deps, await consoleCaller(deps), (tx) => changeSetting(tx, setting, change))
}
