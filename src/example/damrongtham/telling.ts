// Matters of the example province on their way from sorting to their end.

import {type Caller, type Deps, type Tx, transact} from '#core'
import {clockOn} from '#lib'
import {handOver} from '#modules/damrongtham/handover/handover.actions.ts'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import type {MatterTable} from '#modules/damrongtham/matter/tables.ts'
import {sortMatter} from '#modules/damrongtham/sorting/sorting.actions.ts'
import {closeMatter} from '#modules/damrongtham/telling/closing.actions.ts'
import {noteHelped, tell} from '#modules/damrongtham/telling/telling.actions.ts'
import {usualText} from '#modules/damrongtham/telling/telling.page.ts'
import type {Day} from '#thai'

const acts = {
  /** Of a new matter. */
  ours: (on: On) => sort(on, 'ours', 'ศูนย์รับไว้ประสานการแก้ไข'),
  advised: (on: On) => sort(on, 'advised', 'แนะนำขั้นตอนและเอกสารที่ต้องใช้ พร้อมให้หมายเลขติดต่อของเจ้าหน้าที่'),
  referred: (on: On) => sort(on, 'referred', 'เป็นข้อพิพาททางแพ่งระหว่างเอกชน', 'สำนักงานอัยการคุ้มครองสิทธิและช่วยเหลือทางกฎหมาย'),
  'handed-over': ({tx, deps, matter: {id, version}}: On) =>
    handOver(tx, deps, id, {category: 'duty', against: 'เจ้าหน้าที่ผู้รับคำขอ ไม่ทราบชื่อ', named: [], version}),
  /** Of an open one. */
  progress: async (on: On) => tellPetitioner(on, 'progress', await usualText({...on.deps, db: on.tx.db}, on.matter)),
  withdrawn: (on: On) => close(on, 'withdrawn'),
  /** Of one that the centre has, or whose answer it has checked. */
  result: (on: On) => tellPetitioner(on, 'result', 'เจ้าหน้าที่ลงพื้นที่และแก้ไขเรียบร้อยแล้ว'),
  helped: async ({tx, deps, matter}: On) =>
    matter.replyWay === 'none' ? undefined : noteHelped(tx, deps, matter.id, {helped: 'yes', words: null}),
  solved: (on: On) => close(on, 'solved', 'เจ้าหน้าที่ลงพื้นที่และแก้ไขเรียบร้อยแล้ว'),
  'not-solved': (on: On) => close(on, 'not-solved', 'คู่กรณีไม่ยอมเจรจา และศูนย์ไม่มีอำนาจสั่ง', 'สำนักงานยุติธรรมจังหวัด'),
}

export type DemoAct = keyof typeof acts

type On = {tx: Tx; deps: Deps; matter: MatterTable}

const channelOf = ({replyWay}: MatterTable) =>
  replyWay === 'none' ? null : replyWay === 'page' ? 'in-person' : replyWay

function sort({tx, deps, matter}: On, end: 'ours' | 'advised' | 'referred', text: string, elsewhere?: string) {
  const {id, nature, topic, importance, version} = matter
  const kind = {nature, topic, importance, urgent: matter.urgent === 1}
  return sortMatter(tx, deps, id, {
    ...kind,
    end,
    words: text,
    elsewhere: elsewhere ?? null,
    way: channelOf(matter),
    version,
  })
}

async function tellPetitioner({tx, deps, matter}: On, what: 'progress' | 'result', usual: string) {
  const channel = channelOf(matter)
  const text = matter.state === 'closed' ? await usualText({...deps, db: tx.db}, matter) : usual
  if (channel)
    await tell(tx, deps, matter.id, {
      what,
      way: channel,
      words: text,
      onDay: tx.today,
      letter: null,
      version: matter.version,
    })
}

const close = (
  {tx, deps, matter}: On,
  outcome: 'solved' | 'not-solved' | 'withdrawn',
  text?: string,
  elsewhere?: string,
) =>
  closeMatter(tx, deps, matter.id, {
    outcome,
    words: text ?? null,
    elsewhere: elsewhere ?? null,
    version: matter.version,
  })

/** Takes these steps with a matter, in one transaction on that day. `head`: of the centre. */
export function tellingDemo(deps: Deps, head: Caller, id: string, day: Day, steps: readonly DemoAct[]) {
  const then = {...deps, clock: clockOn(day)}
  return transact(then, head, async (tx) => {
    for (const step of steps) await acts[step]({tx, deps: then, matter: await matters.locked(tx, id, null)})
  })
}
