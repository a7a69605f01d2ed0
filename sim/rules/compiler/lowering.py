"""A numba pipeline that types and lowers one function to IR. Imported only when something has to be compiled.

By default numba optimises and generates code for each function together with all its callees, repeating the work at every level
of the call tree; four hundred functions took a hundred seconds. This pipeline stops at the IR (`sim.rules.compiler.ir_cache`).
Linking, optimisation and code generation happen later (`sim.rules.compiler.program`).

It uses numba's extension points: a pipeline class, a lowering pass and a code library. The omitted passes (closures, context
managers, unrolling, releasing owned memory) handle features that the model does not use.
"""

import ast
import hashlib
import operator
import pickle
from collections.abc import Callable
from functools import partial

import numba
import numpy as np
from llvmlite.binding import Linkage
from numba import _dynfunc  # type: ignore[attr-defined]  # a module in C
from numba.core import compiler, typed_passes, types, untyped_passes
from numba.core.codegen import JITCodeLibrary
from numba.core.compiler_machinery import LoweringPass, PassManager, register_pass
from numba.core.environment import Environment
from numba.core.serialize import dumps
from numba.extending import typeof_impl
from numba.np.numpy_support import as_dtype

from sim.rules.compiler import ir_cache, llvm
from sim.rules.compiler.ffi import SCALARS, kind_of_array
from sim.rules.compiler.pointers import FamilyType
from sim.rules.compiler.registry import RULES, Rule

KINDS: dict[types.Type, str] = {types.none: "none"}
"""Cache of the kind (see `sim.rules.compiler.ffi`) of each numba type seen so far."""


def kind_of_type(kind: types.Type) -> str:
    """Return the kind of a numba type."""
    if kind not in KINDS:
        KINDS[kind] = _kind_of_type(kind)
    return KINDS[kind]


def _kind_of_type(kind: types.Type) -> str:
    if isinstance(kind, FamilyType):
        return kind.family
    if isinstance(kind, types.Omitted):
        return f"={kind.value!r}"
    if isinstance(kind, types.UniTuple | types.Tuple):
        return f"({','.join(map(kind_of_type, kind.types))})"
    if isinstance(kind, types.Array):
        return kind_of_array(as_dtype(kind.dtype), kind.ndim)
    if isinstance(kind, types.Record):
        return kind_of_array(as_dtype(kind), 0)
    return "b1" if isinstance(kind, types.Boolean) else as_dtype(kind).str[1:]


def type_of_kind(kind: str) -> types.Type:
    """Return the numba type for an argument kind."""
    if kind.endswith("]"):
        letters, _, dimensions = kind[:-1].rpartition("[")
        dtype = np.dtype([*map(tuple, ast.literal_eval(letters))] if letters.startswith("[") else letters)
        return types.Array(numba.from_dtype(dtype), int(dimensions), "C") if dimensions != "0" else numba.from_dtype(dtype)
    if kind.startswith("="):
        return types.Omitted(ast.literal_eval(kind[1:]))
    if kind.startswith("("):
        return types.BaseTuple.from_types([type_of_kind(part) for part in kind[1:-1].split(",")])
    return numba.from_dtype(np.dtype(kind)) if kind in SCALARS else FamilyType(kind)


def lower(rule: str, arguments: tuple[str, ...]) -> ir_cache.Form:
    """Compile a function and any uncached callees to IR, and return its IR."""
    dispatcher_of(RULES[rule]).compile(tuple(map(type_of_kind, arguments)))
    return ir_cache.FORMS[rule, arguments]


class RuleLibrary(JITCodeLibrary):
    """A code library holding one function's IR. It never generates machine code itself."""

    callee: ir_cache.Callee
    """The record by which callers refer to this function."""

    def finalize(self):
        """Mark the library as complete. Linking, optimisation and code generation happen later, for all functions together."""
        self._raise_if_finalized()
        self._finalized = True

    def _optimize_functions(self, ll_module):
        """Optimise only defined functions. Numba would also set up all its passes for every declared callee."""
        ll_module.data_layout = self._codegen._data_layout
        llvm.simplify(ll_module)

    def take_in_helpers(self, symbol):
        """Link numba's helper functions (such as `min` or floor division) into this module, private to the function `symbol`.

        Helper names contain a sequence number, so the same name can mean a different function in another process.
        """
        rules = [library for library in self._linking_libraries if isinstance(library, RuleLibrary)]
        for library in self._linking_libraries:
            if not isinstance(library, RuleLibrary):
                self._final_module.link_in(library._get_module_for_linking(), preserve=True)
        self._linking_libraries = rules
        for part in (*self._final_module.functions, *self._final_module.global_variables):
            if not part.is_declaration and part.name != symbol:
                part.linkage = Linkage.internal


def as_callee(described, environment, library):
    """Return a function object with no address, which serves only as the key by which callers look up the function."""
    name = described.qualname.split(".")[-1]
    return _dynfunc.make_function(described.lookup_module(), name, f"rule {name}", 0, environment, (library,))


class Forms:
    """A replacement for numba's per-function cache, backed by `sim.rules.compiler.ir_cache`."""

    cache_path = None

    def __init__(self, rule: Rule) -> None:
        """Create the cache for one function."""
        self.rule = rule

    def enable(self) -> None:
        """Do nothing: the cache is always enabled."""

    def disable(self) -> None:
        """Do nothing: the cache cannot be disabled."""

    def flush(self) -> None:
        """Do nothing: writes are not buffered."""

    def load_overload(self, signature, context):
        """Return a compile result built from cached IR, sufficient to compile callers, or None on a cache miss."""
        arguments = tuple(map(kind_of_type, signature))
        known = ir_cache.FORMS.get((self.rule.key, arguments)) or ir_cache.load_cached_ir(
            self.rule.key, arguments, partial(ir_cache.obtain, lower=lower)
        )
        if known is None:
            return None
        ir_cache.ready(known)
        described, signature = pickle.loads(known.description)
        library = RuleLibrary(context.codegen(), known.rule)
        library.callee = ir_cache.Callee(known.rule, known.arguments, known.returns)
        library.finalize()
        environment = Environment.from_fndesc(described)
        return compiler.CompileResult(
            target_context=context, typing_context=context.typing_context, library=library, environment=environment,
            entry_point=as_callee(described, environment, library), fndesc=described, type_annotation="", signature=signature,
            objectmode=False, lifted=(), typing_error=None, call_helper=None, metadata=None, reload_init=[], referenced_envs=(),
        )  # fmt: skip

    def save_overload(self, signature, result) -> None:
        """Store the IR of a newly compiled function."""
        library, described = result.library, result.fndesc
        arguments, returns = tuple(map(kind_of_type, signature)), kind_of_type(result.signature.return_type)
        library.callee = ir_cache.Callee(self.rule.key, arguments, returns)
        callees = tuple(dict.fromkeys(called.callee for called in library._linking_libraries))
        described.typemap = described.calltypes = None  # only lowering needs them
        bitcode, description = library._final_module.as_bitcode(), dumps((described, result.signature))
        ir_cache.store_ir(
            ir_cache.Form(self.rule.key, arguments, returns, described.llvm_func_name, callees, bitcode, description)
        )


def stable_mangler(usual: Callable) -> Callable:
    """Return a name mangler based on argument kinds. Numba's own uses record type numbers, which differ between processes."""

    def mangler(name, arguments, **others):
        kinds = hashlib.sha256("\0".join(map(kind_of_type, arguments)).encode()).hexdigest()[:16]
        return usual(f"{name}.{kinds}", (), **others)

    return mangler


def skip_array_protocol_lookup(usual: Callable) -> Callable:
    """Wrap `get_function` so that `__array__` lookups fail at once. Numba would search its registry at each table access."""

    def get_function(key, signature, **others):
        if key == "__array__":
            raise NotImplementedError
        return usual(key, signature, **others)

    return get_function


def function_id(function: Callable) -> int:
    """Return an id for a function that is the same in every process."""
    name = f"{function.__module__}.{function.__qualname__}"
    return int.from_bytes(hashlib.sha256(name.encode()).digest()[:5], "big")


@register_pass(mutates_CFG=True, analysis_only=False)
class LowerRule(LoweringPass):
    """A pass that lowers a function to IR callable only from other compiled functions."""

    _name = "lower_rule"

    def __init__(self):
        LoweringPass.__init__(self)

    def run_pass(self, state):
        """Lower without generating machine code, and register the function for its callers."""
        state.library = RuleLibrary(state.targetctx.codegen(), state.func_id.func_qualname)
        state.flags.no_compile = True
        # Numba puts a sequence number into each function name. Use a stable id instead, so that a cached caller links against a
        # recompiled callee.
        state.func_ir.func_id.unique_id = function_id(state.func_ir.func_id.func)
        context, usual = state.targetctx, state.targetctx.mangler
        context.mangler, context.get_function = stable_mangler(usual), skip_array_protocol_lookup(context.get_function)
        try:
            typed_passes.NativeLowering().run_pass(state)
        finally:
            context.mangler = usual
            del context.get_function
        lowered, described = state["cr"], state["cr"].fndesc
        state.library.take_in_helpers(described.llvm_func_name)
        token = as_callee(described, lowered.env, state.library)
        state.targetctx.insert_user_function(token, described, [state.library])
        state["cr"] = lowered._replace(cfunc=token)
        return True


class CachingTypingContext:
    """A typing context that caches the resolution of operators on numbers and table elements across all functions.

    Numba tries every overload of `==` (strings, lists, sets, ...) at each use. At about a millisecond per use, that was a quarter
    of the first compilation. The result for numeric operands never changes.
    """

    def __init__(self, context):
        """Wrap numba's typing context."""
        self._context = context

    def __getattr__(self, name):
        """Delegate all other attributes to the wrapped context."""
        return getattr(self._context, name)

    def resolve_function_type(self, function, arguments, keywords):
        """Return the signature of a call, cached if all arguments are numbers, tables or rows."""
        if function is operator.getitem:
            return with_unsigned_indices(self._context.resolve_function_type(function, arguments, keywords))
        if keywords or not isinstance(function, types.Function) or not all(isinstance(a, PLAIN_TYPES) for a in arguments):
            return self._context.resolve_function_type(function, arguments, keywords)
        plain = tuple(types.unliteral(argument) for argument in arguments)
        key = (id(function), *(id(argument) for argument in plain))
        if key not in SIGNATURES:
            # The key uses `id()`, so the objects must be kept alive.
            SIGNATURES[key] = (self._context.resolve_function_type(function, plain, keywords), function, plain)
        return SIGNATURES[key][0]


def with_unsigned_indices(signature):
    """Return the signature of a table access with its indices made unsigned.

    With signed indices numba checks for negative wraparound at every access, which took an eighth of the run time. The model
    never uses negative indices (`tests/end_to_end/promises/test_no_row_before_the_first.py`).
    """
    table, index, *value = signature.args
    if isinstance(index, types.Integer):
        index = types.uintp
    elif isinstance(index, types.UniTuple) and isinstance(index.dtype, types.Integer):
        index = types.UniTuple(types.uintp, index.count)
    return signature.replace(args=(table, index, *value))


PLAIN_TYPES = (types.Integer, types.IntegerLiteral, types.Float, types.Boolean, types.Array, types.UniTuple)
SIGNATURES: dict[tuple[int, ...], tuple[object, ...]] = {}
"""Resolved signatures, each stored with the objects whose ids form its key."""


@register_pass(mutates_CFG=True, analysis_only=False)
class InferTypes(typed_passes.NopythonTypeInference):
    """Numba's type inference, run with the caching typing context."""

    _name = "infer_types_of_rule"

    def run_pass(self, state):
        """Infer the types of a function."""
        context = state.typingctx
        state.typingctx = CachingTypingContext(context)
        try:
            return super().run_pass(state)
        finally:
            state.typingctx = context


class RuleCompiler(compiler.CompilerBase):
    """The compiler pipeline for `@rule` functions."""

    def define_pipelines(self):
        """Return a single pipeline that omits the passes the model does not need."""
        manager = PassManager("rule")
        if self.state.func_ir is None:
            manager.add_pass(untyped_passes.TranslateByteCode, "analyse bytecode")
            manager.add_pass(untyped_passes.FixupArgs, "name arguments")
        manager.add_pass(untyped_passes.IRProcessing, "process intermediate form")
        manager.add_pass(untyped_passes.RewriteSemanticConstants, "rewrite constants")
        manager.add_pass(untyped_passes.DeadBranchPrune, "prune dead branches")
        manager.add_pass(untyped_passes.GenericRewrites, "rewrite before typing")
        manager.add_pass(untyped_passes.ReconstructSSA, "single assignment")
        manager.add_pass(InferTypes, "infer types")
        manager.add_pass(typed_passes.PreLowerStripPhis, "remove phi nodes")
        manager.add_pass(typed_passes.AnnotateTypes, "annotate types")
        manager.add_pass(LowerRule, "lower")
        manager.add_pass(typed_passes.NoPythonBackend, "finish")
        manager.finalize()
        return [manager]


DISPATCHERS: dict[str, numba.core.dispatcher.Dispatcher] = {}
"""The numba dispatcher of each compiled function, by qualified name."""


def dispatcher_of(rule: Rule) -> numba.core.dispatcher.Dispatcher:
    """Return the numba dispatcher of a function, creating it on first use."""
    if rule.key not in DISPATCHERS:
        made = numba.njit(  # type: ignore[call-overload]  # numba's own hints leave these options out
            nogil=True,
            no_cpython_wrapper=True,
            no_cfunc_wrapper=True,
            _nrt=False,  # compiled functions own no memory; reference counting would double the code size
            error_model="numpy",
            pipeline_class=RuleCompiler,
        )(rule.function)
        made._cache = Forms(rule)
        DISPATCHERS[rule.key] = without_literals(made)
    return DISPATCHERS[rule.key]


typeof_impl.register(Rule)(lambda rule, context: types.Dispatcher(dispatcher_of(rule)))


def without_literals(dispatcher):
    """Patch a dispatcher to compile once for integer arguments. Numba would specialise it for each literal passed."""
    choose = dispatcher.get_call_template

    def get_call_template(arguments, keywords):
        plain = tuple(types.unliteral(argument) for argument in arguments)
        return choose(plain, {name: types.unliteral(kind) for name, kind in keywords.items()})

    dispatcher.get_call_template = get_call_template
    return dispatcher
