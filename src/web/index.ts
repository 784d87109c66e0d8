// The web layer that modules build their pages with: middleware, routing, forms, lists, rendering and navigation.

export {type Consequence, canBeAsked, questionsNotice} from './forms/ask-back.ts'
export {isSameValue, omitFromBaseline, readBaseline} from './forms/baseline.ts'
export {correctionForm, correctionReason, loadEntry, withdrawalButton, withdrawalForm} from './forms/correction-form.ts'
export * as field from './forms/field.ts'
export {rowField} from './forms/field.ts'
export {type Fields, type Input, parseFields, type Versioned, widgetsOf} from './forms/field-set.ts'
export {
  type FieldDefinition,
  type FormModel,
  type FormValues,
  formModel,
  type Option,
  optionsOf,
  plainOptions,
} from './forms/form.ts'
export type {Form, ShownForm, Submission} from './forms/form-declaration.ts'
export {formGroup, loadById} from './forms/form-group.ts'
export {confirmButton, type FormPlace} from './forms/form-page.ts'
export {
  callerOf,
  type Done,
  type FormRoute,
  type FormState,
  formRoute,
  formSentTo,
  fresh,
} from './forms/form-route.ts'
export {rowSchema} from './forms/row-schema.ts'
export {
  checkTicks,
  rowsBefore,
  type TickRow,
  type Ticks,
  tickedAmong,
  tickFields,
  tickPage,
  ticksOf,
  ticksShown,
} from './forms/tick-page.ts'
export {body, readFiles} from './http/body.ts'
export {compress} from './http/compress.ts'
export {type Ctx, idParam, type Middleware, type SignedIn, type State, type Upload} from './http/context.ts'
export {cookieOf} from './http/cookie.ts'
export {health} from './http/health.ts'
export {countRequests, pagesFirst} from './http/pages-first.ts'
export {queryOf} from './http/query.ts'
export {begin, chosenLang, logged, setLangCookie} from './http/request.ts'
export {Router, type Routes} from './http/router.ts'
export {localhostOnly, sameOrigin, securityHeaders} from './http/security.ts'
export {uploadMegabytes} from './http/sent.ts'
export {type Filtered, type FiltersPlace, filtersForm, filtersPage, isFetched} from './lists/filters-page.ts'
export {type Column, type ListPlace, listPage, type Named} from './lists/list-page.ts'
export {earlierWork, linksToOpenWork, maxOpenItems, openWork} from './lists/open-work.ts'
export {pagerOf, withQuery} from './lists/paging.ts'
export {sendWorkbook} from './lists/send-workbook.ts'
export {type DefinePages, pages, preloadPages, publicRoutesOf, resubmit, routeAt, routesOf} from './module-routes.ts'
export {leaveQueue, shedLoad} from './overload.ts'
export {type Panel, type PanelsFor, panelsOf} from './panels.ts'
export {type Portal, portals, portalsOf, routesBehind} from './portals.ts'
export {assets, pdfjsUrl} from './rendering/assets.ts'
export {failures} from './rendering/failures.ts'
export {followsChange, hasFlash} from './rendering/flash.ts'
export {layoutModel} from './rendering/layout.ts'
export {entriesFor, entryAt, groupIcons, type NavCounts, type NavEntry} from './rendering/navigation.ts'
export {type Crumb, done, type Page, show, translatorFor, wantsJson} from './rendering/page.ts'
export {type PageReader, type PersonalReader, readerOf} from './rendering/reader.ts'
export {createRenderer, trustedHtml} from './rendering/render.ts'
export {setTourStep, type Tour, tourStepPath, toursOf} from './rendering/tour.ts'
export {callout, type Fact, fact, optionalFact, pageHead} from './rendering/view-model.ts'
export {stagesOf} from './stages.ts'
