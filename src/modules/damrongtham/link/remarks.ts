// The comments on a letter's approval request must not name a petitioner.
import {can} from '#core'
import type {ApprovalKind} from '#services/approvals'
import {bareFirstNames, withoutMentions} from '#thai'
import {isUnknown} from '../matter/petitioner.ts'
import {mentionsIn} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {linkById, originOf} from './link.store.ts'
import {linkSubject} from './link.ts'

export const letterRemarks: NonNullable<ApprovalKind['remarks']> = {
  help: 'link.remarksHelp',
  async filter({db, keys}, ability, id) {
    const link = await linkById(db, id)
    const petitioners = link ? await petitionersWith(db, keys, await originOf(db, link)) : []
    // Consent to be named applies only to the letter that the agency receives.
    const sealed = petitioners.map((each) => ({...each, mayShare: 0}))
    return {
      mayRead: link ? can(ability, 'edit', linkSubject, link) : false,
      mask: (text) =>
        withoutMentions(text, [
          ...mentionsIn(text, sealed),
          ...sealed.filter(isUnknown).flatMap(({identity}) => bareFirstNames(text, identity?.name ?? '')),
        ]),
    }
  },
}
