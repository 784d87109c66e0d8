// The comments on a letter's approval request must not name a petitioner.
import {can} from '#core'
import type {ApprovalKind} from '#services/approvals'
import {findFirstNameOnlyMentions, redactMentions} from '#thai'
import {isProtectedPetitioner} from '../matter/petitioner.ts'
import {findPetitionerMentions} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {loadReferralOriginalMatter, referralById} from './link.store.ts'
import {referralSubject} from './link.ts'

export const referralRemarksPolicy: NonNullable<ApprovalKind['remarks']> = {
  help: 'link.remarksHelp',
  async filter({db, keys}, ability, id) {
    const link = await referralById(db, id)
    const petitioners = link ? await listJoinedPetitioners(db, keys, await loadReferralOriginalMatter(db, link)) : []
    // Mask every petitioner's name in approval comments. A petitioner's consent to be named covers only the letter that
    // the agency receives.
    const sealed = petitioners.map((each) => ({...each, mayShare: 0}))
    return {
      mayRead: link ? can(ability, 'edit', referralSubject, link) : false,
      mask: (text) =>
        redactMentions(text, [
          ...findPetitionerMentions(text, sealed),
          ...sealed
            .filter(isProtectedPetitioner)
            .flatMap(({identity}) => findFirstNameOnlyMentions(text, identity?.name ?? '')),
        ]),
    }
  },
}
