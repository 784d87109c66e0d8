// A third person's data is hidden in the letters of a matter and in their answers too.

import {differs, type Tx} from '#core'
import {withdrawRequest} from '#services/approvals'
import {stopDispatches} from '#services/dispatch'
import {entries, entriesOf, links, linksOf} from './link.store.ts'
import {linkSubject} from './link.ts'

/** Of a locked matter. A letter that awaits its signature is no longer what was submitted, and comes back. */
export async function hideInLinks(tx: Tx, matterId: string, hide: (text: string) => string): Promise<void> {
  for (const link of await linksOf(tx.db, matterId)) {
    const text = {title: hide(link.title).slice(0, 240), what: hide(link.what), spot: link.spot && hide(link.spot)}
    const touched = (await entriesOf(tx.db, [link.id])).filter(({words: text}) => text !== null && hide(text) !== text)
    for (const entry of touched) await entries.update(tx, entry, {words: hide(entry.words ?? '')})
    if (touched.length === 0 && !differs(link, text)) continue
    if (differs(link, text)) await stopDispatches(tx.db, link.id)
    const comesBack = link.state === 'proposed' && differs(link, text)
    if (comesBack) await withdrawRequest(tx, linkSubject, link.id)
    await links.change(tx, link, {...text, ...(comesBack && {state: 'returned' as const})}, 'hidden')
  }
}
