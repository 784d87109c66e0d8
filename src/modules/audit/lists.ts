import type {List} from '#services/lists'
import {findingList} from './follow-up/finding/board/board.list.ts'

export const lists: List[] = [findingList]
