// The slip that a petitioner takes home. Its code is not stored, so no address shows it again.

import type {Parts} from '#core'
import {showDocument} from '#services/documents'
import {readSetting} from '#services/settings'
import {formatDay} from '#thai'
import {type Ctx, doorsOf, wordsFor} from '#web'
import {matterAddress, matterNumber} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {entryAddress} from './entry.ts'

/** Where the code is typed in; null while the office keeps its public page closed. */
export async function followAt(ctx: Ctx, parts: Parts): Promise<string | null> {
  const door = doorsOf(parts).find(({under}) => under === 'tell')
  return (await door?.isOpen(parts)) ? `${parts.config.publicUrl ?? `${ctx.protocol}://${ctx.host}`}/tell/follow` : null
}

/** It names neither him nor his matter: a slip is easily lost. */
export async function showReceipt(ctx: Ctx, parts: Parts, matter: MatterTable, code: string | null): Promise<void> {
  const {mobile} = ctx.state.body
  const page = {
    title: 'ใบรับเรื่องของศูนย์ดำรงธรรมจังหวัด',
    crumbs: [],
    id: matter.id,
    back: matterAddress(matter.id),
    another: typeof mobile === 'string' && mobile ? `${entryAddress}?${new URLSearchParams({mobile})}` : entryAddress,
    office: await readSetting(parts.db, 'office.name', parts.clock.today()),
    number: matterNumber(matter),
    received: formatDay(matter.receivedOn, 'th', 'long'),
    code,
    follow: await followAt(ctx, parts),
  }
  const note = {text: wordsFor(ctx)(code ? 'desk.receipt.once' : 'desk.receipt.again'), href: null}
  await showDocument(ctx, parts, 'damrongtham/entry/receipt', page, [note])
}
