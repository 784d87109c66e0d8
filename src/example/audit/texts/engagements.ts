import {chooseCatalogue} from '../../language.ts'
import {findings as englishFindings} from './en/engagement-findings.ts'
import {matrix as englishMatrix} from './en/engagement-matrix.ts'
import {stories as englishStories} from './en/engagement-stories.ts'
import {work as englishWork} from './en/engagement-work.ts'
import {findings as thaiFindings} from './th/engagement-findings.ts'
import {matrix as thaiMatrix} from './th/engagement-matrix.ts'
import {stories as thaiStories} from './th/engagement-stories.ts'
import {work as thaiWork} from './th/engagement-work.ts'

export const findingsText = chooseCatalogue(thaiFindings, englishFindings)
export const matrixText = chooseCatalogue(thaiMatrix, englishMatrix)
export const storiesText = chooseCatalogue(thaiStories, englishStories)
export const workText = chooseCatalogue(thaiWork, englishWork)
