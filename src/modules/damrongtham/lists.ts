import type {List} from '#services/lists'
import {referralList} from './link/link.list.ts'
import {matterList} from './list/matter.list.ts'
import {outingList} from './mobile/outing.list.ts'
import {permitManualList, permitRequestList} from './permission/permission.list.ts'

export const lists: List[] = [matterList, referralList, permitRequestList, permitManualList, outingList]
