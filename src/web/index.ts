// The web layer that modules build their pages with: middleware, routing, forms, lists, rendering and navigation.

export {type Consequence, acceptsConfirmationQuestions, questionsNotice} from './forms/ask-back.ts'
export {isSameValue, omitFromBaseline, readBaseline} from './forms/baseline.ts'
export {correctionForm, correctionReason, loadEntry, withdrawalButton, withdrawalForm} from './forms/correction-form.ts'
export * as field from './forms/field.ts'
export {rowField} from './forms/field.ts'
export {type Fields, type Input, parseFields, type VersionedInput, buildFormWidgets} from './forms/field-set.ts'
export {
  type FieldDefinition,
  type FormModel,
  type FormValues,
  formModel,
  type Option,
  buildTranslatedOptions,
  plainOptions,
} from './forms/form.ts'
export type {FormDeclaration, ShownForm, Submission} from './forms/form-declaration.ts'
export {formGroup, loadById} from './forms/form-group.ts'
export {confirmButton, type FormPageOptions} from './forms/form-page.ts'
export {
  callerWithSubmission,
  type FormResult,
  type FormRoute,
  type FormState,
  formRoute,
  findFormByAction,
  initialFormState,
} from './forms/form-route.ts'
export {rowSchema} from './forms/row-schema.ts'
export {
  validateRowSelection,
  readPageOffset,
  type TickRow,
  type RowSelection,
  requireSelectedRows,
  tickFields,
  tickPage,
  toRowSelection,
  tickPageSize,
} from './forms/tick-page.ts'
export {bodyMiddleware, readUploadedFiles} from './http/body.ts'
export {compressionMiddleware} from './http/compress.ts'
export {type Ctx, idParam, type Middleware, type SignedInAccount, type RequestState, type Upload} from './http/context.ts'
export {readCookie} from './http/cookie.ts'
export {healthMiddleware} from './http/health.ts'
export {countRequests, createIdleWaiter} from './http/pages-first.ts'
export {parseQueryParams} from './http/query.ts'
export {requestStateMiddleware, chosenLang, requestLogMiddleware, setLangCookie} from './http/request.ts'
export {Router, type Routes} from './http/router.ts'
export {localhostOnly, requireSameOrigin, securityHeaders} from './http/security.ts'
export {uploadMegabytes} from './http/sent.ts'
export {type ListFilterField, type FiltersPageOptions, filtersForm, filtersPage, isHtmxRequest} from './lists/filters-page.ts'
export {type Column, type ListPageOptions, listPage, type NamedListItem} from './lists/list-page.ts'
export {loadEarlierWorkCard, linksToOpenWork, maxOpenItems, buildOpenWorkCard} from './lists/open-work.ts'
export {buildPager, withQuery} from './lists/paging.ts'
export {sendWorkbook} from './lists/send-workbook.ts'
export {type DefinePages, pagesMiddleware, preloadPages, buildPublicRouter, replayFormSubmission, findRoutePattern, loadModuleRoutes} from './module-routes.ts'
export {releaseRequestSlot, shedLoad} from './overload.ts'
export {type Panel, type PanelLoader, loadRecordPanels} from './panels.ts'
export {type Portal, portalsMiddleware, listPortals, loadPortalRoutes} from './portals.ts'
export {assetsMiddleware, pdfjsUrl} from './rendering/assets.ts'
export {errorMiddleware} from './rendering/failures.ts'
export {followsChange, hasFlash} from './rendering/flash.ts'
export {layoutModel} from './rendering/layout.ts'
export {listNavEntries, findNavEntry, groupIcons, type NavCounts, type NavEntry} from './rendering/navigation.ts'
export {type Crumb, redirectAfterChange, type Page, show, translatorFor, wantsJson} from './rendering/page.ts'
export {type PageReader, type PersonalReader, getPageReader} from './rendering/reader.ts'
export {createRenderer, trustedHtml} from './rendering/render.ts'
export {setTourStep, type Tour, tourStepPath, listTours} from './rendering/tour.ts'
export {callout, type Fact, fact, optionalFact, pageHead} from './rendering/view-model.ts'
export {buildStageProgress} from './stages.ts'
