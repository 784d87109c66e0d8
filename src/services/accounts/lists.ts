import type {List} from '#services/lists'
import {accountList} from './account/account.list.ts'
import {confirmationList} from './second-person/confirmation.list.ts'
import {sessionList} from './session/session.list.ts'

export const lists: List[] = [accountList, confirmationList, sessionList]
