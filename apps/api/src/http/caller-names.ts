/**
 * Spool stores an API key that makes a change as `key:ID`. Where the schema of a response has a member such as
 * `setByName` beside `setBy`, this adds the key's name, for the callers who may see names.
 */
import { type CallHandler, type ExecutionContext, Injectable, type NestInterceptor } from '@nestjs/common';
import { isObject, keyIdOf, type Route } from '@spool/contracts';
import type { FastifyRequest } from 'fastify';
import { mergeMap, type Observable } from 'rxjs';
import { z } from 'zod';
import { Database } from '../database/database.js';
import { seesNames } from '../shared/caller.js';
import { findApiKeys } from '../store/access/api-keys.js';

/** The members that lead to a caller. It has no step for an array. */
type Path = readonly string[];

const pathsIn = (schema: z.core.$ZodType | null): Path[] => {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable || schema instanceof z.ZodArray)
    return pathsIn(schema.unwrap());
  if (schema instanceof z.ZodUnion) return schema.options.flatMap(pathsIn);
  if (!(schema instanceof z.ZodObject)) return [];
  return Object.entries<z.core.$ZodType>(schema.shape).flatMap(([name, member]) =>
    name.endsWith('By') && `${name}Name` in schema.shape
      ? [[name]]
      : pathsIn(member).map((path) => [name].concat(path)),
  );
};

const pathsOfRoutes = new Map<Route, readonly Path[]>();

/** Where the responses of a route name callers. */
export const callerPathsOf = (route: Route): readonly Path[] => {
  const paths = pathsOfRoutes.get(route) ?? Object.values(route.responses).flatMap(pathsIn);
  pathsOfRoutes.set(route, paths);
  return paths;
};

type NameOf = (keyId: string) => string | undefined;

/** Returns a copy, because callers with other rights may share the value. */
const withNames = (value: unknown, path: Path, nameOf: NameOf): unknown => {
  if (Array.isArray(value)) return value.map((item) => withNames(item, path, nameOf));
  const [name, ...rest] = path;
  if (name === undefined || !isObject(value) || value[name] === undefined) return value;
  const member = value[name];
  if (rest.length > 0) return { ...value, [name]: withNames(member, rest, nameOf) };
  const id = typeof member === 'string' ? keyIdOf(member) : undefined;
  return id === undefined ? value : { ...value, [`${name}Name`]: nameOf(id) };
};

@Injectable()
export class CallerNames implements NestInterceptor {
  constructor(private readonly database: Database) {}

  intercept(context: ExecutionContext, next: CallHandler<unknown>): Observable<unknown> {
    const { caller, routeOptions } = context.switchToHttp().getRequest<FastifyRequest>();
    const route = routeOptions.config.spoolRoute;
    if (route === undefined || caller === null || !seesNames(caller)) return next.handle();
    return next.handle().pipe(mergeMap((response) => this.addTo(response, callerPathsOf(route))));
  }

  private async addTo(response: unknown, paths: readonly Path[]): Promise<unknown> {
    const named = (nameOf: NameOf) => paths.reduce((value, path) => withNames(value, path, nameOf), response);
    const ids = new Set<string>();
    named((id) => void ids.add(id));
    if (ids.size === 0) return response;
    // A change has committed by now, so a failed read of the optional names must not look like its refusal.
    const keys = await this.database.read((sql) => findApiKeys(sql, [...ids])).catch(() => null);
    return named((id) => keys?.get(id)?.name);
  }
}
