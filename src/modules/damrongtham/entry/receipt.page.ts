// The printed receipt for a petitioner. Only a hash of the receipt code is stored, so the code cannot be shown again
// later.

import type {Deps} from '#core'
import {showDocument} from '#services/documents'
import {readSetting} from '#services/settings'
import {formatDay} from '#thai'
import {type Ctx, listPortals, translatorFor, withQuery} from '#web'
import {matterNumber, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {newMatterPath} from './entry.ts'

/**
 * Returns the URL of the public page where petitioners enter their receipt code, or null while that page is switched
 * off.
 */
export async function findMatterTrackingUrl(ctx: Ctx, deps: Deps): Promise<string | null> {
  const portal = listPortals(deps).find(({under}) => under === 'tell')
  return (await portal?.isOpen(deps)) ? `${deps.config.publicUrl ?? `${ctx.protocol}://${ctx.host}`}/tell/follow` : null
}

/**
 * Renders the petitioner's receipt. It omits the petitioner's name and the matter's subject, because a receipt is
 * easily lost.
 */
export async function showMatterReceipt(ctx: Ctx, deps: Deps, matter: MatterTable, code: string | null): Promise<void> {
  const {mobile} = ctx.state.body
  const page = {
    title: 'ใบรับเรื่องของศูนย์ดำรงธรรมจังหวัด',
    crumbs: [],
    id: matter.id,
    back: matterPath(matter.id),
    another: withQuery(newMatterPath, {mobile: typeof mobile === 'string' ? mobile : null}),
    office: await readSetting(deps.db, 'office.name', deps.clock.today()),
    number: matterNumber(matter),
    received: formatDay(matter.receivedOn, 'th', 'long'),
    code,
    follow: await findMatterTrackingUrl(ctx, deps),
  }
  const note = {text: translatorFor(ctx)(code ? 'desk.receipt.once' : 'desk.receipt.again'), href: null}
  await showDocument(ctx, deps, 'damrongtham/entry/receipt', page, [note])
}
