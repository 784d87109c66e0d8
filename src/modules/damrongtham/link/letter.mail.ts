// Sends the Service Link letter by email. The email never names the informant: the agency reads those details on the
// page, where access is recorded.

import {can, translator} from '#core'
import {type DispatchSource, listRecipientsByRole, type OutgoingDocument} from '#services/dispatch'
import {findLastEditionNumber, loadIssuedEnclosure} from '#services/documents'
import {filesOfRecord} from '#services/files'
import {listMatterAccessExclusions} from '../concern/concern.store.ts'
import {findPetitionerMentions} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {loadReferralOriginalMatter, referralEntity} from './link.store.ts'
import {
  isReferralSentOrAnswered,
  referralDocumentType,
  referralEnclosureSubject,
  referralPath,
  referralSubject,
} from './link.ts'
import {hasRedactedReferralWording} from './redaction.ts'

const thai = translator('th')

export const referralMail: DispatchSource = {
  async papers(deps, {ability}, id) {
    const {db, keys} = deps
    const link = await referralEntity.one(db, ability, id)
    if (!link?.sentOn || !can(ability, 'edit', referralSubject, link)) return []
    const label = thai('dispatch.paper.link', {letter: link.letter ?? ''})
    const document: OutgoingDocument = {
      name: 'letter',
      label,
      edition: await findLastEditionNumber(db, referralDocumentType, id),
      unitId: link.unitId,
      back: referralPath(id),
      secret: (await listMatterAccessExclusions(db, link.matterId)).length > 0,
      over: !isReferralSentOrAnswered(link) || (await hasRedactedReferralWording(db, id)),
      help: 'dispatch.help.link',
      recipients: async () =>
        link.agencyId === null
          ? [{name: link.agencyName, accountId: null}]
          : listRecipientsByRole(deps, ['centre-contact', 'unit-head'], link.agencyId),
      async contentFor(reader) {
        if (reader && !can(reader, 'open', referralSubject, link)) return null
        // Check the text for names again, because the petitioner may have been entered or corrected after the letter
        // was written.
        const origin = await loadReferralOriginalMatter(db, link)
        const petitioners = await listJoinedPetitioners(db, keys, origin)
        const safe = (text: string) =>
          findPetitionerMentions(text, petitioners).some(({isCertain}) => isCertain) ? thai('print.withheld') : text
        const fill = {
          title: safe(link.title),
          what: safe(link.what),
          spot: safe(link.spot ?? ''),
          enclosures: safe(link.enclosures ?? ''),
        }
        const letter = await loadIssuedEnclosure(deps, referralDocumentType, id, {fill})
        const files = await filesOfRecord(db, referralEnclosureSubject, id)
        return {subject: label, enclosures: [{...letter, title: label}], files, href: referralPath(id)}
      },
    }
    return document.edition > 0 ? [document] : []
  },
}
