import type {List} from '#services/lists'
import {conductBreachList} from './ethics/breach.list.ts'
import {dutyItemList, lateDutyItemList} from './item/item.list.ts'
import {disclosureList} from './openness/disclosure.list.ts'
import {itaResultList} from './openness/measure/measure.list.ts'

export const lists: List[] = [dutyItemList, lateDutyItemList, disclosureList, itaResultList, conductBreachList]
