// Sends the Service Link letter by email. The email never names the informant: the agency reads those details on the
// page, where access is recorded.

import {can, translator} from '#core'
import {type Dispatching, holdersOver, type Outgoing} from '#services/dispatch'
import {issuedEnclosure, lastEdition} from '#services/documents'
import {filesOfRecord} from '#services/files'
import {barsOf} from '../concern/concern.store.ts'
import {mentionsIn} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {hasHiddenWording} from './hidden.ts'
import {links, originOf} from './link.store.ts'
import {enclosureSubject, isWithAgency, linkMatter, linkPath, linkSubject} from './link.ts'

const thai = translator('th')

export const linkMail: Dispatching = {
  async papers(deps, {ability}, id) {
    const {db, keys} = deps
    const link = await links.one(db, ability, id)
    if (!link?.sentOn || !can(ability, 'edit', linkSubject, link)) return []
    const label = thai('dispatch.paper.link', {letter: link.letter ?? ''})
    const document: Outgoing = {
      name: 'letter',
      label,
      edition: await lastEdition(db, linkMatter, id),
      unitId: link.unitId,
      back: linkPath(id),
      secret: (await barsOf(db, link.matterId)).length > 0,
      over: !isWithAgency(link) || (await hasHiddenWording(db, id)),
      help: 'dispatch.help.link',
      recipients: async () =>
        link.agencyId === null
          ? [{name: link.agencyName, accountId: null}]
          : holdersOver(deps, ['centre-contact', 'unit-head'], link.agencyId),
      async contentFor(reader) {
        if (reader && !can(reader, 'open', linkSubject, link)) return null
        // Check the text for names again, because the petitioner may have been entered or corrected after the letter
        // was written.
        const origin = await originOf(db, link)
        const petitioners = await petitionersWith(db, keys, origin)
        const safe = (text: string) =>
          mentionsIn(text, petitioners).some(({isCertain}) => isCertain) ? thai('print.withheld') : text
        const fill = {
          title: safe(link.title),
          what: safe(link.what),
          spot: safe(link.spot ?? ''),
          enclosures: safe(link.enclosures ?? ''),
        }
        const letter = await issuedEnclosure(deps, linkMatter, id, {fill})
        const files = await filesOfRecord(db, enclosureSubject, id)
        return {subject: label, enclosures: [{...letter, title: label}], files, href: linkPath(id)}
      },
    }
    return document.edition > 0 ? [document] : []
  },
}
