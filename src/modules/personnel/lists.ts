import type {List} from '#services/lists'

export const lists: List[] = []
