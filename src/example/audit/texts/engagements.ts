import {chooseDemoTextsByLanguage} from '../../language.ts'
import {findings as englishFindings} from './en/engagement-findings.ts'
import {matrix as englishMatrix} from './en/engagement-matrix.ts'
import {stories as englishStories} from './en/engagement-stories.ts'
import {work as englishWork} from './en/engagement-work.ts'
import {findings as thaiFindings} from './th/engagement-findings.ts'
import {matrix as thaiMatrix} from './th/engagement-matrix.ts'
import {stories as thaiStories} from './th/engagement-stories.ts'
import {work as thaiWork} from './th/engagement-work.ts'

export const findingsText = chooseDemoTextsByLanguage(thaiFindings, englishFindings)
export const matrixText = chooseDemoTextsByLanguage(thaiMatrix, englishMatrix)
export const storiesText = chooseDemoTextsByLanguage(thaiStories, englishStories)
export const workText = chooseDemoTextsByLanguage(thaiWork, englishWork)
