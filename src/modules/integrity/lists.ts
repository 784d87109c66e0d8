import type {List} from '#services/lists'
import {complaintList, disciplinaryCaseList} from './docket/list/list.declarations.ts'
import {giftList} from './gift/gift.list.ts'
import {giftPolicyList} from './gift/policy.list.ts'
import {postChangeList} from './interest/interest.list.ts'
import {penaltyList} from './penalty/penalty.list.ts'

export const lists: List[] = [
  complaintList,
  disciplinaryCaseList,
  penaltyList,
  giftList,
  giftPolicyList,
  postChangeList,
]
