import type {List} from '#services/lists'
import {courseList} from './course/course.list.ts'
import {awardedDecorationList} from './decoration/awarded.list.ts'
import {individualPlanList} from './plan/plan.list.ts'
import {trainingList} from './training.list.ts'

export const lists: List[] = [trainingList, courseList, individualPlanList, awardedDecorationList]
