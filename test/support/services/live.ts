import {type Deps, transact, translator} from '#core'
import {livePagesOf} from '#services/live-pages'
import {changeSetting, type RecordSource} from '#services/settings'
import {consoleCaller} from '../console.ts'

/** A live page as its lines: headings, texts, and each row of a table. Null where it has nothing to tell. */
export async function linesOf(of: {deps: Deps; province: string}, name: string, fiscalYear: number) {
  const {deps, province: provinceId} = of
  const page = livePagesOf(deps).get(name)
  if (!page) throw new Error(`no live page ${name}`)
  const blocks = await page({deps, db: deps.db, provinceId, fiscalYear, on: deps.clock.today(), t: translator('th')})
  return (
    blocks?.flatMap(({heading = [], text = [], table}) =>
      [heading, text, table?.rows.map((row) => row.join(' | ')) ?? []].flat(),
    ) ?? null
  )
}

/** Sets the day from which the office has all these records. */
export async function recordsBegin(deps: Deps, setting: RecordSource['setting'], value: string): Promise<void> {
  const change = {value, from: null, to: null, reason: 'บันทึกย้อนหลังครบแล้ว', version: 0}
  await transact(deps, await consoleCaller(deps), (tx) => changeSetting(tx, setting, change))
}
