import type {List} from '#services/lists'
import {ruleChangeList} from './change/change.list.ts'
import {rulesToReviewList} from './change/review.ts'
import {exceptionList} from './follow-up/exception.list.ts'
import {forecastList} from './forecast/forecast.list.ts'
import {resultList} from './result.list.ts'
import {removedBreachList} from './statement/removed.list.ts'

export const lists: List[] = [
  resultList,
  forecastList,
  exceptionList,
  ruleChangeList,
  rulesToReviewList,
  removedBreachList,
]
