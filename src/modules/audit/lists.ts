import type {List} from '#services/lists'
import {fieldworkLists} from './fieldwork/lists.ts'
import {findingList} from './follow-up/finding/board/board.list.ts'

export const lists: List[] = [...fieldworkLists, findingList]
