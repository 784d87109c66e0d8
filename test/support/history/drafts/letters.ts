// Stories of letters and announcements that are returned by their signer and then signed with another text.
import {setUpReferralOffice} from '../../modules/damrongtham/links.ts'
import {setUpComplaintCaseOffice} from '../../modules/integrity/dockets.ts'
import {changeForm, deletedText, releasedText, type Story} from './story.ts'

export const referralStories: Record<string, Story> = {
  async 'a letter that the Damrongtham centre sent to an agency'(t) {
    const {deps, officer, contact, sorted} = await setUpReferralOffice(t)
    const link = await (await sorted()).proposed({what: deletedText})
    await link.sign({outcome: 'return', returnTo: '0', words: deletedText})
    await changeForm(t, officer, `${link.address}/correct`, {what: releasedText})
    await link.sign()
    return {deps, reader: contact, author: officer, pages: [link.address]}
  },
}

export const giftPolicyStories: Record<string, Story> = {
  async 'a No Gift Policy that was declared'(t) {
    const {deps, officer, governor, colleague} = await setUpComplaintCaseOffice(t)
    const list = '/integrity/gift-policies'
    const decisions = {
      [deletedText]: {outcome: 'return', returnTo: '0', words: 'แก้'},
      [releasedText]: {outcome: 'approve'},
    }
    for (const [words, decision] of Object.entries(decisions)) {
      const {location} = await officer.post(`${list}/new`, {fiscalYear: '2570', words, route: 'governor'})
      t.is((await governor.postJson(`${location}/signature`, {...decision, version: 1})).status, 200)
    }
    return {deps, reader: await colleague('ซื่อ ตรงดี'), author: officer, pages: [list]}
  },
}
